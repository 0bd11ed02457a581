import { formatIpv4, parseCidr } from '../../std/ipv4'
import { formatIpv6, parseIpv6 } from '../../std/ipv6'

/** Normalizes a name to a fully qualified domain name: lower case, with a trailing dot. */
export const toFqdn = (name: string): string =>
  (name.endsWith('.') ? name : `${name}.`).toLowerCase()

/** Whether a name equals the zone or is a subdomain of it. */
export const isWithin = (name: string, zone: string): boolean =>
  zone === '.' || name === zone || name.endsWith(`.${zone}`)

/**
 * Returns the longest zone that contains the name, or undefined if none does. CoreDNS's
 * `Zones.Matches`.
 */
export function zoneOf(name: string, zones: readonly string[]): string | undefined {
  let found: string | undefined
  for (const zone of zones) {
    if (isWithin(name, zone) && zone.length > (found?.length ?? 0)) found = zone
  }
  return found
}

const reverse4 = '.in-addr.arpa.'
const reverse6 = '.ip6.arpa.'

export const isReverse = (zone: string): boolean => /(^|\.)(in-addr|ip6)\.arpa\.$/.test(zone)

/**
 * Returns the IP address of a reverse name such as `1.0.96.10.in-addr.arpa.`. Undefined if the name
 * is not a complete address.
 */
export function addressOfReverse(name: string): string | undefined {
  if (name.endsWith(reverse4)) {
    const parts = name.slice(0, -reverse4.length).split('.')
    return parts.length === 4 ? parts.reverse().join('.') : undefined
  }
  if (!name.endsWith(reverse6)) return undefined
  const digits = name.slice(0, -reverse6.length).split('.').reverse().join('')
  const groups = digits.match(/.{4}/g) ?? []
  return digits.length === 32
    ? formatIpv6(groups.map((group) => Number.parseInt(group, 16)))
    : undefined
}

/**
 * Converts a CIDR such as `10.0.0.0/24` to its reverse zone. Undefined if the string is not a CIDR.
 */
function reverseZone(text: string): string | undefined {
  if (text.includes(':')) return reverseZone6(text)
  const cidr = parseCidr(text)
  if (!cidr) return undefined
  const bytes = Math.max(1, Math.ceil((32 - Math.log2(cidr.size)) / 8))
  return `${formatIpv4(cidr.first).split('.').slice(0, bytes).reverse().join('.')}${reverse4}`
}

/** Converts an IPv6 CIDR to its `ip6.arpa.` zone, in which each hex digit is a label. */
function reverseZone6(text: string): string | undefined {
  const [address = '', bits = ''] = text.split('/')
  const digits = parseIpv6(address)?.map((group) => group.toString(16).padStart(4, '0'))
  const count = Math.max(1, Math.ceil(Number(bits) / 4))
  if (!digits || !/^\d+$/.test(bits) || count > 32) return undefined
  const labels = [...digits.join('')].slice(0, count)
  return `${labels.reverse().join('.')}${reverse6}`
}

export interface ZoneKey {
  readonly zone: string
  readonly port: number
}

/**
 * Parses a server block key, such as `.:53`, `dns://example.org` or `10.0.0.0/24`, into a zone and
 * a port.
 */
export function parseZoneKey(key: string, defaultPort = 53): ZoneKey {
  const withoutScheme = key.replace(/^\w+:\/\//, '')
  const [, host = '', port] = /^(.*?)(?::(\d+))?$/.exec(withoutScheme) ?? []
  return { zone: reverseZone(host) ?? toFqdn(host || '.'), port: Number(port ?? defaultPort) }
}

/**
 * Returns the zones in a plugin's arguments, or those of its server block if there are no
 * arguments.
 */
export const zonesOf = (args: readonly string[], keys: readonly ZoneKey[]): readonly string[] =>
  args.length > 0 ? args.map((arg) => parseZoneKey(arg).zone) : keys.map(({ zone }) => zone)

export const isAddress = (text: string): boolean =>
  /^\d+(\.\d+){3}$/.test(text) || (text.includes(':') && parseIpv6(text) !== undefined)
