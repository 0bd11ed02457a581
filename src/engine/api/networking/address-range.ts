// IP addresses and CIDR ranges of both families. IPv4 values are numbers; IPv6 values are bigints.
import { type Cidr, formatIpv4, parseCidr, parseIpv4 } from '../../std/ipv4'
import { formatIpv6, parseIpv6 } from '../../std/ipv6'

/** An IP family, spelled as in Services and EndpointSlices. */
export type Family = 'IPv4' | 'IPv6'

/** An IPv6 range: like `Cidr`, with bigints. */
interface Ipv6Cidr {
  readonly first: bigint
  readonly size: bigint
}

/** An IPv4 or IPv6 CIDR range. */
export type AddressRange = Cidr | Ipv6Cidr

const groupSize = 0x1_00_00n

/** Parses an IPv4 address into a number, or an IPv6 address into a bigint. Undefined if invalid. */
export function parseAddress(text: string): number | bigint | undefined {
  if (!text.includes(':')) return parseIpv4(text)
  return parseIpv6(text)?.reduce((sum, group) => sum * groupSize + BigInt(group), 0n)
}

export function formatAddress(value: number | bigint): string {
  if (typeof value === 'number') return formatIpv4(value)
  const group = (_: unknown, at: number) => Number((value >> BigInt(112 - 16 * at)) % groupSize)
  return formatIpv6(Array.from({ length: 8 }, group))
}

/** Parses a CIDR such as `10.244.0.0/16` or `fd00:10:244::/56`. Undefined if invalid. */
export function parseRange(text: string): AddressRange | undefined {
  if (!text.includes(':')) return parseCidr(text)
  const [address = '', bits = ''] = text.split('/')
  const value = parseAddress(address)
  if (typeof value !== 'bigint' || !/^\d+$/.test(bits) || Number(bits) > 128) return undefined
  const size = 2n ** BigInt(128 - Number(bits))
  return { first: (value / size) * size, size }
}

/** Formats a range in CIDR notation: `10.96.0.0/16`. */
export function formatAddressRange({ first, size }: AddressRange): string {
  const isIpv6 = typeof size === 'bigint'
  const bits = isIpv6 ? 128 - (size.toString(2).length - 1) : 32 - Math.log2(size)
  return `${formatAddress(first)}/${bits}`
}

export function isInRange({ first, size }: AddressRange, address: string): boolean {
  const value = parseAddress(address)
  if (typeof value === 'number' && typeof first === 'number') {
    return value >= first && value < first + (size as number)
  }
  if (typeof value !== 'bigint' || typeof first !== 'bigint') return false
  return value >= first && value < first + (size as bigint)
}

/** The address at `offset` from the start of a range. */
export function addressAt({ first }: AddressRange, offset: number): string {
  return formatAddress(typeof first === 'bigint' ? first + BigInt(offset) : first + offset)
}

/**
 * Joins an address and a port, like Go's `net.JoinHostPort`: `10.96.0.10:53`, `[fd00:10:96::a]:53`.
 */
export const withPort = (address: string, port: number): string =>
  address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`

/** The canonical form of an address, for use as a lookup key. Only valid IPv6 addresses change. */
export function canonicalAddress(text: string): string {
  if (!text.includes(':')) return text
  const numbers = parseIpv6(text)
  return numbers ? formatIpv6(numbers) : text
}
