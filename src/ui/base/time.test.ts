import { expect, it } from 'vitest'
import { clockText, durationText } from './time'

it.each([
  [462_318_000, '00:07:42.3'],
  [86_400_000_000 + 1_000_000, '1 d 00:00:01.0'],
  [0, '00:00:00.0'],
])('formats %d µs as %s', (micros, text) => {
  expect(clockText(micros)).toBe(text)
})

it.each([
  [3_000_000, '3 s'],
  [245_000_000, '4 min 5 s'],
  [7_380_000_000, '2 h 3 min'],
])('formats a duration of %d µs as %s', (micros, text) => {
  expect(durationText(micros)).toBe(text)
})
