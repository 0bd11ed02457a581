import { expect, it } from 'vitest'
import { poolAddresses } from './pool'

const poolOf = (...lines: readonly string[]) =>
  poolAddresses(['  addresses:', ...lines.map((line) => `  - ${line}`)].join('\n'))

it.each([
  ['192.0.2.0/30', ['192.0.2.1', '192.0.2.2']],
  ['192.0.2.8/31', ['192.0.2.8', '192.0.2.9']],
  ['192.0.2.9-192.0.2.10', ['192.0.2.9', '192.0.2.10']],
  ['"192.0.2.7"', ['192.0.2.7']],
  ['fd00::/126', ['fd00::1', 'fd00::2']],
  ['fd00::a - fd00::b', ['fd00::a', 'fd00::b']],
  ['192.0.2.1-fd00::b', []],
  ['192.0.2.9-192.0.2.1', []],
  ['nothing', []],
])('parses the pool entry %s', (line, addresses) => {
  expect(poolOf(line)).toEqual(addresses)
})

it('truncates a huge range, and still includes the ranges after it', () => {
  const all = poolOf('fd00::/64', '192.0.2.7/32')
  expect(all.length).toBeGreaterThan(1_000)
  expect(all.at(-1)).toBe('192.0.2.7')
})
