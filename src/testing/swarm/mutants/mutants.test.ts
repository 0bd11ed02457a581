import { describe, expect, it } from 'vitest'
import { sampleOf } from '../../../tools/test-run/landing'
import { type Mutant, mutants } from './catalogue'
import { applyEdit, bundleMutant } from './mutate'
import { firstFailure } from './suite'

/** Mutants in a swarm of whole clusters take ten seconds each, so they run only on request. */
const isSlow = ({ suite, test }: Mutant) => suite.startsWith('testing/swarm/') && !test
const selected = process.env.KUBARIUM_ALL_MUTANTS
  ? mutants
  : mutants.filter((mutant) => !isSlow(mutant))

describe('a bug injected into the engine', () => {
  it.each(mutants)('$name: fits the source', (mutant) => {
    expect(applyEdit(mutant)).toContain(mutant.by)
  })

  it.each(sampleOf(selected, 3))(
    '$name: is caught',
    async ({ suite, test, expectedFailure, ...edit }) => {
      const failure = await firstFailure(await bundleMutant(suite, edit), test)
      expect(failure ?? 'no failure').toMatch(expectedFailure)
    },
  )

  it('is the cause of the failure: the suite passes without it', async () => {
    const bundle = await bundleMutant('testing/checkers/etcd-registers.test.ts', undefined)
    expect(await firstFailure(bundle)).toBeUndefined()
  })

  it('is rejected if its snippet is not in the source', () => {
    const edit = { file: 'engine/control-plane/etcd/wal.ts', replace: 'no such line', by: '' }
    expect(() => applyEdit(edit)).toThrow('adapt the mutant')
  })
})
