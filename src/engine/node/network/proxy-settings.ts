import { isInRange, parseRange } from '../../api/networking/address-range'
import { type Micros, seconds } from '../../sim/time'

export type ProxyMode = 'iptables' | 'ipvs' | 'nftables'

/** The parts of `KubeProxyConfiguration` that affect a node's Service rules. */
export interface ProxySettings {
  readonly mode: ProxyMode
  /** The IPv4 range in `clusterCIDR`, which the listed rules show. Undefined if there is none. */
  readonly podRange?: string | undefined
  /** The IPVS scheduler, such as `rr`. The other modes choose endpoints at random. */
  readonly scheduler: string
  /** The minimum time between two syncs of the rules: `minSyncPeriod`. */
  readonly syncPeriodMin: Micros
  /**
   * The CIDRs of the machine's addresses on which NodePorts are open. Undefined means all
   * addresses.
   */
  readonly nodePortAddresses?: readonly string[]
  /**
   * Whether NodePorts are also open on 127.0.0.1 (`localhostNodePorts`). Only iptables mode
   * supports this.
   */
  readonly hasLocalNodePorts: boolean
  /** Set if `metricsBindAddress` opens the metrics port to other machines. */
  readonly hasRemoteMetrics?: true
  /** The fields of the configuration that are set and have no effect. Undefined if there are none. */
  readonly unsimulated?: readonly string[]
}

/** The `nodePortAddresses` value that stands for the node's primary addresses. */
export const primaryAddress = 'primary'

export const defaultProxySettings: ProxySettings = {
  mode: 'iptables',
  scheduler: 'rr',
  syncPeriodMin: seconds(1),
  hasLocalNodePorts: true,
}

export const metricsPort = 10_249

export const loopback = '127.0.0.1'
export const loopback6 = '::1'

/** Whether NodePorts are open on one of the machine's addresses. */
export function opensNodePorts(settings: ProxySettings, ip: string): boolean {
  const { mode, nodePortAddresses, hasLocalNodePorts } = settings
  // Linux can't route packets from the IPv6 loopback address to other machines.
  if (ip === loopback6) return false
  if (ip === loopback && (mode !== 'iptables' || !hasLocalNodePorts)) return false
  if (!nodePortAddresses) return true
  return nodePortAddresses.some((range) => {
    if (range === primaryAddress) return ip !== loopback
    const cidr = parseRange(range)
    return cidr !== undefined && isInRange(cidr, ip)
  })
}
