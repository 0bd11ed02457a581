import { expect, it } from 'vitest'
import { fuzzyScore, wordsOf } from './fuzzy'

const titles = [
  'worker-2: Power off',
  'worker-12: Power off',
  'worker-2: Cut off from network',
  'Speed: 10×',
  'Open example: Rolling update',
  'Go to Pod web-6f59cc6dd-x2x9k',
]

it.each([
  ['power worker-2', 'worker-2: Power off'],
  ['cut', 'worker-2: Cut off from network'],
  ['10', 'Speed: 10×'],
  ['rollup', 'Open example: Rolling update'],
  ['x2x', 'Go to Pod web-6f59cc6dd-x2x9k'],
  ['zzz', undefined],
])('the query %s ranks %s first', (query, first) => {
  const words = wordsOf(query)
  const found = titles
    .map((title) => ({ title, points: fuzzyScore(title, words) }))
    .filter(({ points }) => points !== undefined)
    .sort((a, b) => b.points! - a.points!)
  expect(found[0]?.title).toBe(first)
})
