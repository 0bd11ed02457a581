import { expect, it } from 'vitest'
import { parsePools } from './pool'

const pool = (name: string, ...addresses: string[]) => ({ metadata: { name }, spec: { addresses } })

it('rejects pools that share an address', () => {
  expect(parsePools([pool('a', '10.0.0.0/30'), pool('b', '10.0.0.4/30')])).toMatchObject({
    pools: [{ name: 'a' }, { name: 'b' }],
  })
  expect(parsePools([pool('a', '10.0.0.0/29'), pool('b', '10.0.0.4/30')])).toBe(
    'CIDR "10.0.0.4/30" in pool "b" overlaps with already defined CIDR "10.0.0.0/29"',
  )
})

it.each([
  ['10.0.0.1-10.0.0.10', '10.0.0.5-10.0.0.20', '10.0.0.5/32', '10.0.0.4/30'],
  ['fd00::10-fd00::20', 'fd00::/64', 'fd00::/64', 'fd00::10/124'],
  ['10.0.0.0/16', '10.0.200.1/24', '10.0.200.0/24', '10.0.0.0/16'],
])('names the CIDRs in which %s and %s overlap', (a, b, later, earlier) => {
  expect(parsePools([pool('a', a), pool('b', b)])).toBe(
    `CIDR "${later}" in pool "b" overlaps with already defined CIDR "${earlier}"`,
  )
})
