import { describe, expect, it } from 'vitest'
import { mutants } from './catalogue'
import { bundleMutant, edited } from './mutate'
import { firstFailure } from './suite'

describe('a bug injected into the engine', () => {
  it.each(mutants)('$name: is caught', { timeout: 300_000 }, async ({ suite, caught, ...edit }) => {
    const complaint = await firstFailure(await bundleMutant(suite, edit))
    expect(complaint ?? 'no failure').toMatch(caught)
  })

  it('is the cause of the failure: the suite passes without it', async () => {
    const bundle = await bundleMutant('testing/checkers/etcd-registers.test.ts', undefined)
    expect(await firstFailure(bundle)).toBeUndefined()
  })

  it('is rejected if its snippet is not in the source', () => {
    const edit = { file: 'control-plane/etcd/wal.ts', replace: 'no such line', by: '' }
    expect(() => edited(edit)).toThrow('adapt the mutant')
  })
})
