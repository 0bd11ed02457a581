import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Lesson, Start } from './lesson'

/**
 * Hashes what a run of the lesson depends on: its `Start`s and its checks. Rewording the lesson or
 * removing its solutions keeps the hash. Results and progress store it, so its input must not change.
 */
export function revisionOf({ start, steps }: Lesson): string {
  const parts = steps.map((step) => {
    const checked = [
      step.goals,
      step.mistakes.map(({ message }) => message),
      step.prediction?.choices ?? [],
    ]
    return [
      step.start && partsOf(step.start),
      checked.map((items) => items.map(({ check }) => check)),
    ]
  })
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify([partsOf(start), parts])))).slice(0, 12)
}

function partsOf({ preset, moves }: Start): readonly unknown[] {
  return [
    preset,
    ...moves.map((move) => (move.type === 'file' ? [move.name, move.text] : move.text)),
  ]
}
