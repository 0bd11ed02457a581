import { expect, it } from 'vitest'
import { foldingRanges } from './folding-ranges'

it('folds the top comment, each document up to the next, and an unindented list', () => {
  const text = '# a\n# b\nkind: A\nitems:\n- x: 1\n  y: 2\n- z\n---\n# c\nkind: B\nname: b\n---'
  const ranges = foldingRanges(text.split('\n')).map(({ start, end }) => `${start}-${end}`)
  expect(ranges.sort()).toEqual(['1-2', '10-12', '3-9', '4-7', '5-6'])
})
