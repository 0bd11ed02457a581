import { type AddressRange, isInRange, parseRange } from '../../api/machinery/address-range'
import { type Micros, seconds } from '../../sim/time'

export type ProxyMode = 'iptables' | 'ipvs' | 'nftables'

/** What a kube-proxy was told, as far as the rules of its machine depend on it. */
export interface ProxySettings {
  readonly mode: ProxyMode
  /** By which IPVS chooses; the other modes leave it to chance. */
  readonly scheduler: string
  /** At most one pass over the rules in this time. */
  readonly syncPeriodMin: Micros
  /** Ranges of the machine's addresses at which ports of Services are open. Missing: all. */
  readonly nodePortAddresses?: readonly string[]
  /** Whether they are open at 127.0.0.1, too: iptables mode alone can do that. */
  readonly hasLocalNodePorts: boolean
  /** Where cluster IPs are from. */
  readonly serviceRanges?: readonly AddressRange[]
}

/** The machine's first address, whichever it is. */
export const primaryAddress = 'primary'

export const usualSettings: ProxySettings = {
  mode: 'iptables',
  scheduler: 'rr',
  syncPeriodMin: seconds(1),
  hasLocalNodePorts: true,
}

export const loopback = '127.0.0.1'
export const loopback6 = '::1'

/** Whether a Service's port is open at one of the machine's addresses. */
export function opensNodePorts(settings: ProxySettings, ip: string): boolean {
  const { mode, nodePortAddresses, hasLocalNodePorts } = settings
  // The kernel has no way from there to other machines.
  if (ip === loopback6) return false
  if (ip === loopback && (mode !== 'iptables' || !hasLocalNodePorts)) return false
  if (!nodePortAddresses) return true
  return nodePortAddresses.some((range) => {
    if (range === primaryAddress) return ip !== loopback
    const cidr = parseRange(range)
    return cidr !== undefined && isInRange(cidr, ip)
  })
}
