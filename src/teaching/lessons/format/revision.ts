import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Lesson, Start, Variant } from './lesson'
import { parseVariant } from './parse-variant'
import { firstVariant } from './variant-number'

/** The hash for each parsed variant, while that is in use. It saves parsing the file twice. */
const revisionCache = new WeakMap<Variant, string>()

/**
 * Hashes what a run of the lesson depends on: its `Start`s, its checks, its `Vary` lists, and an
 * exam's time and points. Rewording the lesson or removing its solutions keeps the hash, and all
 * variants share it. Results and progress store it, so its input must not change.
 */
export function revisionOf(lesson: Lesson): string {
  const { variant } = lesson
  if (!variant) return hashOf(lessonParts(lesson))
  const cached = revisionCache.get(variant)
  if (cached) return cached
  // Two variants differ wherever a placeholder stands.
  const samples = [firstVariant, firstVariant + 1].map((number) => parseVariant(lesson, number))
  const hash = hashOf([
    variant.lists.map(({ name, values }) => [name, values]),
    samples.map((parsed) => parsed.ok && lessonParts(parsed.lesson)),
  ])
  revisionCache.set(variant, hash)
  return hash
}

const hashOf = (parts: readonly unknown[]): string =>
  bytesToHex(sha256(utf8ToBytes(JSON.stringify(parts)))).slice(0, 12)

function lessonParts({ start, steps, exam }: Lesson): readonly unknown[] {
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
  const scoring = exam ? [exam.duration, steps.map(({ points }) => points)] : []
  return [partsOf(start), parts, ...scoring]
}

function partsOf({ preset, hasCalls, moves }: Start): readonly unknown[] {
  return [
    hasCalls ? `${preset} with calls` : preset,
    ...moves.map((move) => (move.type === 'file' ? [move.name, move.text] : move.text)),
  ]
}
