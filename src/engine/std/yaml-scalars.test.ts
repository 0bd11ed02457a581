import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { kubernetesScalars } from './yaml-scalars'

it.each([
  ['e1', 'e1'],
  ['1e3', 1000],
  ['1.5e-1', 0.15],
  ['.5', 0.5],
  ['.e1', '.e1'],
  ['0644', 420],
  ['0o644', 420],
  ['-0644', -420],
  ['08', 8],
  ['0x1F', 31],
  ['0b101', 5],
  ['1_000', 1000],
  ['+12', 12],
  ['12:30', '12:30'],
  ['12:30:45.5', '12:30:45.5'],
  ['2026-01-01', '2026-01-01'],
  ['2026-01-01T00:00:00Z', '2026-01-01T00:00:00Z'],
  ['1.27.0', '1.27.0'],
  ['100m', '100m'],
  ['yes', true],
  ['off', false],
  ['n', false],
  ['~', null],
  ['"yes"', 'yes'],
  ['-', [null]],
])('parses %s as Go does', (text, value) => {
  expect(parse(text, { version: '1.1', customTags: kubernetesScalars })).toEqual(value)
})
