import { describe, expect, it } from 'vitest'
import {
  addressAt,
  canonicalAddress,
  formatAddress,
  isInRange,
  parseAddress,
  parseRange,
  withPort,
} from './address-range'

describe('IPv4 and IPv6 addresses', () => {
  it.each(['0.0.0.0', '10.244.1.2', '255.255.255.255', '::', '::1', 'fd00:10:244:1::2', 'ff::'])(
    '%s round-trips through a number',
    (text) => {
      const value = parseAddress(text)
      expect(value === undefined ? undefined : formatAddress(value)).toBe(text)
    },
  )

  it.each(['', '10.0.0', '10.0.0.256', 'fd00', '1:2:3', 'fd00::1::2', 'fd00::g', '10.0.0.1:80'])(
    '%j is not an address',
    (text) => expect(parseAddress(text)).toBeUndefined(),
  )

  it.each([
    ['FD00:0010:0244:0000:0000:0000:0000:0002', 'fd00:10:244::2'],
    ['1:0:0:2:0:0:3:4', '1::2:0:0:3:4'],
    ['1:0:2:3:4:5:6:7', '1:0:2:3:4:5:6:7'],
    ['10.0.0.1', '10.0.0.1'],
  ])('the canonical form of %s is %s', (text, short) => expect(canonicalAddress(text)).toBe(short))
})

describe('IPv4 and IPv6 ranges', () => {
  it.each([
    ['10.244.0.0/16', '10.244.255.255', true],
    ['10.244.0.0/16', '10.245.0.0', false],
    ['10.244.0.0/16', 'fd00::1', false],
    ['fd00:10:244::/56', 'fd00:10:244:ff::1', true],
    ['fd00:10:244::/56', 'fd00:10:244:100::', false],
    ['::/0', 'fd00::1', true],
    ['::/0', '10.0.0.1', false],
  ])('%s contains %s: %s', (range, address, isIn) => {
    const parsed = parseRange(range)
    expect(parsed && isInRange(parsed, address)).toBe(isIn)
  })

  it('joins an address and a port', () => {
    expect(withPort('10.96.0.1', 53)).toBe('10.96.0.1:53')
    expect(withPort('fd00:10:96::a', 53)).toBe('[fd00:10:96::a]:53')
  })

  it('returns the address at an offset in a range', () => {
    const at = (range: string, offset: number) => {
      const parsed = parseRange(range)
      return parsed && addressAt(parsed, offset)
    }
    expect(at('10.96.0.9/16', 10)).toBe('10.96.0.10')
    expect(at('fd00:10:96::/112', 10)).toBe('fd00:10:96::a')
    expect(at('fd00:10:244::/56', 3 * 2 ** 64)).toBe('fd00:10:244:3::')
    expect(at('fd00::/129', 1)).toBeUndefined()
  })
})
