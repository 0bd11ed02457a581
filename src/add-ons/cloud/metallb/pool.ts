import {
  type AddressRange,
  addressAt,
  parseAddress,
  parseRange,
} from '../../../api/machinery/address-range'

/**
 * The maximum number of addresses that MetalLB's pool takes from one configured range, which is
 * ample for teaching.
 */
const addressesMax = 1_024

/**
 * The ConfigMap that defines the address pool, as in MetalLB before it moved to custom resources.
 */
export const poolConfigMap = { namespace: 'metallb-system', name: 'config' } as const

const range = /^\s*-\s*"?([\da-f.:/]+)(?:\s*-\s*([\da-f.:]+))?"?\s*$/i

/**
 * Lists the addresses in a MetalLB configuration, whose ranges look like `192.168.254.0/24` or
 * `fd00::10-fd00::20`.
 */
export function poolAddresses(config: string): readonly string[] {
  const found: string[] = []
  for (const line of config.split('\n')) {
    const [, from = '', to = from] = range.exec(line) ?? []
    const cidr = from.includes('/') ? parseRange(from) : undefined
    const [first, last] = [parseAddress(from), parseAddress(to)]
    const isRange = first !== undefined && last !== undefined && typeof first === typeof last
    if (!cidr && !isRange) continue
    const all = cidr ?? ({ first, size: 1 } as AddressRange)
    const count = cidr ? Number(cidr.size) : Number(BigInt(last ?? 0) - BigInt(first ?? 0)) + 1
    // Skip the network and broadcast addresses of a CIDR.
    const edge = cidr && count >= 4 ? 1 : 0
    const end = Math.min(count - edge, addressesMax)
    for (let offset = edge; offset < end; offset++) found.push(addressAt(all, offset))
  }
  return found
}
