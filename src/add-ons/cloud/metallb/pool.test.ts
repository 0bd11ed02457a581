import { expect, it } from 'vitest'
import { unreadOptions } from '../../../testing/rules/option-reads'
import { configSupport, parseConfig } from './pool'

function addressesOf(addresses: readonly string[], fields = {}): readonly string[] | string {
  const config = parseConfig(
    JSON.stringify({ 'address-pools': [{ name: 'a', addresses, ...fields }] }),
  )
  return typeof config === 'string' ? config : config.pools.flatMap((pool) => pool.addresses)
}

it.each([
  ['192.0.2.0/30', ['192.0.2.0', '192.0.2.1', '192.0.2.2', '192.0.2.3']],
  ['192.0.2.9-192.0.2.10', ['192.0.2.9', '192.0.2.10']],
  ['192.0.2.7', ['192.0.2.7']],
  ['fd00::/127', ['fd00::', 'fd00::1']],
  ['fd00::a - fd00::b', ['fd00::a', 'fd00::b']],
])('parses the range %s', (range, addresses) => {
  expect(addressesOf([range])).toEqual(addresses)
})

it.each(['192.0.2.1-fd00::b', '192.0.2.9-192.0.2.1', 'nothing'])(
  'rejects the range %s',
  (range) => {
    expect(addressesOf([range])).toBe(`invalid CIDR "${range}" in pool "a"`)
  },
)

it('skips .0 and .255 with avoid-buggy-ips', () => {
  const range = '192.0.2.254-192.0.3.1'
  expect(addressesOf([range], { 'avoid-buggy-ips': true })).toEqual(['192.0.2.254', '192.0.3.1'])
})

it('truncates a huge range, and still includes the ranges after it', () => {
  const all = addressesOf(['fd00::/64', '192.0.2.7/32'])
  expect(all.length).toBeGreaterThan(1_000)
  expect(all.at(-1)).toBe('192.0.2.7')
})

it('lists the fields that have no effect', () => {
  const text = 'peers: []\naddress-pools: [{ name: a, protocol: bgp, bgp-advertisements: [] }]'
  expect(parseConfig(text)).toMatchObject({
    unsimulated: ['peers', 'bgp-advertisements', 'protocol: bgp'],
  })
  expect(unreadOptions(configSupport.simulated, ['add-ons/cloud/metallb'])).toEqual([])
})
