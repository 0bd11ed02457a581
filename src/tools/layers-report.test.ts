import { expect, it } from 'vitest'
import { cycleErrors } from './layers-report.mjs'

const graph = new Map([
  ['a', ['b']],
  ['b', ['c', 'd']],
  ['c', ['a']],
  ['d', []],
  ['e', ['a', 'd']],
])

it('accepts a known cycle, and does not count the files that only touch it', () => {
  expect(cycleErrors(graph, { b: 3 })).toEqual([])
})

it.each([
  [{}, 'A new import cycle has 3 files:\n  a imports b\n  b imports c\n  c imports a\n'],
  [{ a: 2 }, 'An import cycle grew from 2 to 3 files'],
  [{ a: 4 }, 'Lower its number to 3'],
  [{ a: 3, d: 2 }, 'The import cycle of d shrank. Delete its line'],
])('reports the difference from %j', (known, message) => {
  expect(cycleErrors(graph, known)).toEqual([expect.stringContaining(message)])
})
