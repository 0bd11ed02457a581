import { expect, test } from 'vitest'
import { goSort } from './go-sort'

// Each case has the sort keys (one letter per item) and the items' original indexes in the order
// that the real kubectl prints them.
test.each([
  ['ccbbbbbbabcad', '8 11 6 3 4 5 7 2 9 0 10 1 12'],
  ['bcacbaddaabcdddbbccc', '5 9 2 8 10 0 16 15 4 11 1 3 17 18 19 12 13 14 7 6'],
  [
    'NNWWNWNNNNNNNNNNNNNNNNNNNN',
    '12 22 25 24 4 23 6 7 8 9 10 11 1 0 18 15 16 17 14 19 20 21 13 5 3 2',
  ],
])('goSort orders the equal keys of %s as Go does', (letters, indexes) => {
  const items = [...letters].map((letter, at) => ({ letter, at }))
  const compare = (a: { letter: string }, b: { letter: string }) =>
    a.letter < b.letter ? -1 : a.letter > b.letter ? 1 : 0
  expect(
    goSort(items, compare)
      .map(({ at }) => at)
      .join(' '),
  ).toBe(indexes)
})

test('goSort sorts long lists that are ordered, reversed or shuffled', () => {
  for (const size of [100, 1000]) {
    const sorted = Array.from({ length: size }, (_, at) => at)
    const shuffled = sorted.map((at) => (at * 7919) % size)
    for (const items of [sorted, sorted.toReversed(), shuffled]) {
      expect(goSort(items, (a, b) => a - b)).toEqual(items.toSorted((a, b) => a - b))
    }
  }
})
