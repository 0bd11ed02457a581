import { expect, it } from 'vitest'
import { runMutantsSeed } from './run-seed'

it('the diagnosis gives no false verdict on a few mutants, and finds the cause of some', () => {
  const { counts, findings } = runMutantsSeed(1, { ownApps: 2, galleryApps: 2, mutants: 12 })
  expect(findings?.filter((line) => line.startsWith('false'))).toEqual([])
  expect(counts.get('found')).toBeGreaterThan(0)
})
