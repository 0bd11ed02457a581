import { expect, it } from 'vitest'
import { ignoredOptions, unsimulatedOptions } from './not-simulated'

it('names each ignored option once, in one line', () => {
  expect(ignoredOptions([])).toBeUndefined()
  expect(ignoredOptions(['-X', '-X'])?.notice).toBe(
    "Kubarium doesn't simulate -X, so it has no effect",
  )
  expect(ignoredOptions(['gzip', 'aio', 'ssi'], 'directive')?.notice).toBe(
    "Kubarium doesn't simulate the directives gzip, aio and ssi, so they have no effect",
  )
})

it('reports every option that the table does not list', () => {
  const support = { simulated: 'port\n  host', redundant: 'no-color' }
  expect(unsimulatedOptions(['host', 'trace', 'no-color', 'trace'], support)).toEqual(['trace'])
})
