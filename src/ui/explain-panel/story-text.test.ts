import { expect, it } from 'vitest'
import { gapText } from './story-text'

it.each([
  [0, '+0 ms'],
  [200, '<1 ms'],
  [3_200, '+3 ms'],
  [999_900, '+1 s'],
  [1_240_000, '+1.2 s'],
  [50_300_000, '+50 s'],
  [300_004_000, '+5 min'],
])('labels a gap of %i microseconds as %s', (micros, text) => {
  expect(gapText(micros)).toBe(text)
})
