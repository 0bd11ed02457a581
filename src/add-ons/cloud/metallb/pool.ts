import {
  type AddressRange,
  addressAt,
  parseAddress,
  parseRange,
} from '../../../api/machinery/address-range'

/** Of one range, more than a class ever gives away. */
const addressesMax = 1_024

/** Where the pool is told, as MetalLB has it in a ConfigMap. */
export const poolMap = { namespace: 'metallb-system', name: 'config' } as const

const range = /^\s*-\s*"?([\da-f.:/]+)(?:\s*-\s*([\da-f.:]+))?"?\s*$/i

/** The addresses of a pool's configuration: `192.168.254.0/24`, `fd00::10-fd00::20`. */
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
    // The first and the last of a whole network are no machine's.
    const edge = cidr && count >= 4 ? 1 : 0
    const end = Math.min(count - edge, addressesMax)
    for (let offset = edge; offset < end; offset++) found.push(addressAt(all, offset))
  }
  return found
}
