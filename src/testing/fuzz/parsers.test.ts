import vm from 'node:vm'
import { describe, expect, it } from 'vitest'
import { randomStream } from '#engine/sim/random'
import { mutate } from './mutate'
import { targets } from './targets'

const seed = Number(process.env.KUBARIUM_SEED ?? 1)
const cases = Number(process.env.KUBARIUM_CASES ?? 50)
const context = vm.createContext()

/**
 * Runs an action under the timeout of `vm`, which can interrupt a synchronous loop. Vitest's
 * timeout can't.
 */
function interruptible<T>(action: () => T): T {
  context.action = action
  return vm.runInContext('action()', context, { timeout: 60_000 })
}

describe.each(Object.entries(targets))('%s', (name, { samples, run }) => {
  it('accepts the samples', () => {
    expect(samples.filter((sample) => !run(sample))).toEqual([])
  })

  it('returns a result or a clear error for mutated input', { timeout: 0 }, () => {
    for (let index = 0; index < cases; index++) {
      const input = mutate(randomStream(seed, `${name}/${index}`), samples)
      const label = `seed ${seed}, case ${index}: ${JSON.stringify(input.slice(0, 2_000))}`
      expect(() => interruptible(() => run(input)), label).not.toThrow()
    }
  })
})
