// MetalLB's address pools, as its `config` package parses them.

import { type OptionSupport, unsimulatedOptions } from '../../../api/machinery/not-simulated'
import {
  type AddressRange,
  addressAt,
  formatAddressRange,
  isInRange,
  parseAddress,
  parseRange,
} from '../../../api/networking/address-range'
import { parseYaml } from '../../../std/yaml-text'
import type { MetallbObject } from './resources'

/**
 * The maximum number of addresses that a pool takes from one configured range, which is ample for
 * teaching.
 */
const addressesMax = 1_024

/** The ConfigMap that defines the pools, as in MetalLB before it moved to custom resources. */
export const poolConfigMap = { namespace: 'metallb-system', name: 'config' } as const

export const configSupport: OptionSupport = {
  simulated: 'address-pools addresses auto-assign avoid-buggy-ips name protocol',
}

export interface AddressPool {
  readonly name: string
  readonly addresses: readonly string[]
  /** Whether Services get the pool's addresses without asking for the pool or the address. */
  readonly autoAssigns: boolean
}

export interface MetallbConfig {
  readonly pools: readonly AddressPool[]
  /** The fields that are set and have no effect. */
  readonly unsimulated: readonly string[]
}

type Fields = { readonly [name: string]: unknown }

const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {}
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])

/** Parses MetalLB's configuration. Returns an error message if it is invalid. */
export function parseConfig(text: string): MetallbConfig | string {
  const parsed = parseYaml(text)
  if (!parsed.ok) return `could not parse config: ${parsed.error}`
  return loadPools(fieldsOf(parsed.value))
}

/** Like `parseConfig`, for IPAddressPool objects. */
export function parsePools(objects: Iterable<MetallbObject>): MetallbConfig | string {
  const entries = [...objects].map(({ metadata: { name }, spec = {} }) => {
    const { addresses, autoAssign, avoidBuggyIPs } = spec
    return { name, addresses, 'auto-assign': autoAssign, 'avoid-buggy-ips': avoidBuggyIPs }
  })
  return loadPools({ 'address-pools': entries })
}

function loadPools(config: Fields): MetallbConfig | string {
  const entries = listOf(config['address-pools']).map(fieldsOf)
  const pools: AddressPool[] = []
  const defined: AddressRange[] = []
  for (const entry of entries) {
    const name = String(entry.name ?? '')
    const addresses: string[] = []
    for (const range of listOf(entry.addresses).map(String)) {
      const cidrs = parseCidrs(range)
      if (cidrs.length === 0) return `invalid CIDR "${range}" in pool "${name}"`
      for (const cidr of cidrs) {
        const earlier = defined.find((other) => startsIn(cidr, other) || startsIn(other, cidr))
        if (earlier)
          return `CIDR "${formatAddressRange(cidr)}" in pool "${name}" overlaps with already defined CIDR "${formatAddressRange(earlier)}"`
        defined.push(cidr)
      }
      const listed = listAddresses(cidrs)
      const isAvoided = (ip: string) => entry['avoid-buggy-ips'] === true && /\.(0|255)$/.test(ip)
      addresses.push(...listed.filter((ip) => !isAvoided(ip)))
    }
    pools.push({ name, addresses, autoAssigns: entry['auto-assign'] !== false })
  }
  const unsimulated = unsimulatedOptions([config, ...entries].flatMap(Object.keys), configSupport)
  if (entries.some((entry) => entry.protocol === 'bgp')) unsimulated.push('protocol: bgp')
  return { pools, unsimulated }
}

const startsIn = (inner: AddressRange, outer: AddressRange): boolean =>
  isInRange(outer, addressAt(inner, 0))

/**
 * Splits a range such as `192.168.254.0/24` or `fd00::10-fd00::20` into the fewest CIDRs, as
 * MetalLB's `ParseCIDR` does. Empty if the range is invalid.
 */
function parseCidrs(text: string): readonly AddressRange[] {
  const [from = '', to = from] = text.split('-').map((part) => part.trim())
  const cidr = from.includes('/') ? parseRange(from) : undefined
  if (cidr) return [cidr]
  const [start, end] = [parseAddress(from), parseAddress(to)]
  if (start === undefined || end === undefined || typeof start !== typeof end) return []
  const cidrs: AddressRange[] = []
  for (let first = BigInt(start); first <= end;) {
    let size = 1n
    while (first % (size * 2n) === 0n && first + size * 2n - 1n <= end) size *= 2n
    cidrs.push(
      typeof start === 'bigint' ? { first, size } : { first: Number(first), size: Number(size) },
    )
    first += size
  }
  return cidrs
}

function listAddresses(cidrs: readonly AddressRange[]): readonly string[] {
  const addresses: string[] = []
  for (const cidr of cidrs) {
    const count = Math.min(Number(cidr.size), addressesMax - addresses.length)
    addresses.push(...Array.from({ length: count }, (_, i) => addressAt(cidr, i)))
  }
  return addresses
}
