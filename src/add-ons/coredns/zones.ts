import { formatIpv4, parseCidr } from '../../api/machinery/ipv4'
import { formatIpv6, parseIpv6 } from '../../api/machinery/ipv6'

/** Lower case, with a dot at the end. */
export const wholeName = (name: string): string =>
  (name.endsWith('.') ? name : `${name}.`).toLowerCase()

/** Whether a name is the zone, or below it. */
export const isWithin = (name: string, zone: string): boolean =>
  zone === '.' || name === zone || name.endsWith(`.${zone}`)

/** The longest of the zones that the name lies in. */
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

/** The address that a name like `1.0.96.10.in-addr.arpa.` asks for. */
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

/** `10.0.0.0/24` stands for the names that its addresses have in reverse. */
function reverseZone(text: string): string | undefined {
  if (text.includes(':')) return reverseZone6(text)
  const cidr = parseCidr(text)
  if (!cidr) return undefined
  const bytes = Math.max(1, Math.ceil((32 - Math.log2(cidr.size)) / 8))
  return `${formatIpv4(cidr.first).split('.').slice(0, bytes).reverse().join('.')}${reverse4}`
}

/** Each digit of an address of IPv6 is a label. */
function reverseZone6(text: string): string | undefined {
  const [address = '', bits = ''] = text.split('/')
  const digits = parseIpv6(address)?.map((group) => group.toString(16).padStart(4, '0'))
  const count = Math.max(1, Math.ceil(Number(bits) / 4))
  if (!digits || !/^\d+$/.test(bits) || count > 32) return undefined
  const named = [...digits.join('')].slice(0, count)
  return `${named.reverse().join('.')}${reverse6}`
}

export interface ZoneKey {
  readonly zone: string
  readonly port: number
}

/** What the key of a server block says: `.:53`, `dns://example.org`, `10.0.0.0/24`. */
export function readKey(key: string, usualPort = 53): ZoneKey {
  const bare = key.replace(/^\w+:\/\//, '')
  const [, host = '', port] = /^(.*?)(?::(\d+))?$/.exec(bare) ?? []
  return { zone: reverseZone(host) ?? wholeName(host || '.'), port: Number(port ?? usualPort) }
}

/** Zones that a plugin names, or else those of its server block. */
export const zonesOf = (args: readonly string[], keys: readonly ZoneKey[]): readonly string[] =>
  args.length > 0 ? args.map((arg) => readKey(arg).zone) : keys.map(({ zone }) => zone)

export const isAddress = (text: string): boolean =>
  /^\d+(\.\d+){3}$/.test(text) || (text.includes(':') && parseIpv6(text) !== undefined)
