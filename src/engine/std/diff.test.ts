import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { changesBetween } from './diff'

/**
 * Diffs two strings with each character as a line, and formats each change as
 * `OLD_RANGE>NEW_RANGE`.
 */
const changes = (a: string, b: string, editsMax?: number) =>
  changesBetween([...a], [...b], editsMax).map(({ first, second }) => `${first}>${second}`)

it.each([
  ['', '', []],
  ['abc', 'abc', []],
  ['', 'ab', ['0,0>0,2']],
  ['ab', '', ['0,2>0,0']],
  ['abc', 'axc', ['1,2>1,2']],
  ['abcd', 'bced', ['0,1>0,0', '3,3>2,3']],
  ['ab', 'abab', ['2,2>2,4']],
])('finds the changes from %j to %j', (a, b, expected) => {
  expect(changes(a, b)).toEqual(expected)
})

it.each([
  [4, ['1,2>1,2', '3,4>3,4']],
  [3, ['1,4>1,4']],
])('finds four edits only within the limit: %i', (editsMax, expected) => {
  expect(changes('abcde', 'axcye', editsMax)).toEqual(expected)
})

it('returns changes that turn the first file into the second', () => {
  const lines = fc.array(fc.constantFrom('a', 'b', 'c'))
  fc.assert(
    fc.property(lines, lines, (a, b) => {
      const patched = [...a]
      for (const { first, second } of changesBetween(a, b).toReversed()) {
        patched.splice(first[0], first[1] - first[0], ...b.slice(...second))
      }
      expect(patched).toEqual(b)
    }),
  )
})
