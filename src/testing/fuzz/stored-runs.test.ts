import fs from 'node:fs'
import { expect, it } from 'vitest'
import { parseRun, serializeRun } from '#engine/lab/runs/run-file'
import { randomStream } from '#engine/sim/random'
import { decodeRunHash, encodeRunHash } from '../../ui/runs/link'
import { mutate, mutateJson } from './mutate'

const seed = Number(process.env.KUBARIUM_SEED ?? 1)
const cases = Number(process.env.KUBARIUM_CASES ?? 300)

const file = new URL('../../ui/app/testdata/stored/link-1.txt', import.meta.url)
const link = fs
  .readFileSync(file, 'utf8')
  .trim()
  .replace(/^[^#]*/, '')
const sample = (await decodeRunHash(link)) ?? ''

/**
 * Checks that a run file is either rejected with a reason, or can be serialized and parsed again.
 */
function check(text: string, label: string): void {
  const attempt = () => {
    const parsed = parseRun(text)
    if (parsed.ok) expect(parseRun(serializeRun(parsed.run)).ok).toBe(true)
    else expect(parsed.error).toMatch(/\w/)
  }
  expect(attempt, label).not.toThrow()
}

it('accepts the sample', () => {
  expect(parseRun(sample).ok).toBe(true)
})

it('returns a run or a clear error for a mutated run file', { timeout: 0 }, () => {
  for (let index = 0; index < cases; index++) {
    const random = randomStream(seed, `run/${index}`)
    const text = index % 4 === 0 ? mutate(random, [sample]) : mutateJson(random, sample)
    check(text, `seed ${seed}, case ${index}`)
  }
})

it('returns a run or a clear error for a mutated link', { timeout: 0 }, async () => {
  for (let index = 0; index < cases / 4; index++) {
    const random = randomStream(seed, `link/${index}`)
    const position = random.below(link.length)
    const damaged =
      link.slice(0, position) +
      mutate(random, [link.slice(position, position + 1)]) +
      link.slice(position + 1)
    for (const hash of [
      damaged,
      link.slice(0, position),
      await encodeRunHash(mutateJson(random, sample)),
    ]) {
      const text = await decodeRunHash(hash)
      if (text !== undefined) check(text, `seed ${seed}, case ${index}`)
    }
  }
})
