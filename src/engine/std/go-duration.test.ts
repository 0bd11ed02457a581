import { expect, it } from 'vitest'
import { formatGoDuration, parseGoDuration } from './go-duration'

it.each([
  ['0', 0],
  ['+5s', 5_000_000],
  ['-1h30m', -5_400_000_000],
  ['.5s', 500_000],
  ['1.s', 1_000_000],
  ['1m1m', 120_000_000],
  ['1us1\u00b5s1\u03bcs', 3],
  ['1500ns', 1.5],
  ['', 'time: invalid duration ""'],
  ['.s', 'time: invalid duration ".s"'],
  ['5', 'time: missing unit in duration "5"'],
  ['1d', 'time: unknown unit "d" in duration "1d"'],
  ['5 s', 'time: unknown unit " s" in duration "5 s"'],
  ['1constructor', 'time: unknown unit "constructor" in duration "1constructor"'],
])('parses %j as %j', (text, expected) => {
  expect(parseGoDuration(text)).toBe(expected)
})

it.each([
  [0, '0s'],
  [999, '999ns'],
  [1_500, '1.5\u00b5s'],
  [432e6, '432ms'],
  [1.25e9, '1.25s'],
  [10e9, '10s'],
  [300e9, '5m0s'],
  [60e9 + 1, '1m0.000000001s'],
  [-3_630.5e9, '-1h0m30.5s'],
])('formats %d ns as %s', (nanos, text) => {
  expect(formatGoDuration(nanos)).toBe(text)
  expect(Math.round(Number(parseGoDuration(text)) * 1000)).toBe(nanos)
})
