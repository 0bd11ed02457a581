import type { AddressRange } from '../../api/networking/address-range'
import type { LocalPorts } from '../../userland/net/local-ports'
import type { PortService } from '../../userland/net/network'
import type { Packet } from './packet'
import type { PublicAddresses } from './public-addresses'
import type { HopTrace } from './request-trace'
import type { RouteTable } from './route-table'

/** How a machine's datapath is connected to the rest of the site. */
export interface DatapathOptions {
  /**
   * For a machine outside the cluster: the addresses of the nodes through which it tunnels to
   * cluster names and addresses. If undefined, cluster names don't resolve.
   */
  readonly gateways?: () => readonly string[]
  /**
   * For a machine outside the cluster: the nodes that advertise a route to a packet's destination.
   * If there are none, any of `gateways` receives the packet.
   */
  readonly advertisers?: (packet: Packet) => readonly string[]
  /** Whether an IP address belongs to a machine of the cluster. */
  readonly isMachine?: (ip: string) => boolean
  /** For a machine outside the cluster: the addresses of the machines that it knows by name. */
  readonly machineAddresses?: ReadonlyMap<string, string>
  /** Undefined except on the user's computer. */
  readonly localPorts?: LocalPorts
  /** The machine's IPv6 address. Undefined if it has none. */
  readonly ip6?: string
  /**
   * The site's shared route table, in which a node of the cluster registers its name and address.
   */
  readonly routes?: RouteTable
  /** The Service CIDRs, from which cluster IPs are allocated. */
  readonly serviceRanges?: readonly AddressRange[]
  /** The public addresses and DNS names. Undefined if the machine has no internet access. */
  readonly publicAddresses?: PublicAddresses
  /** Returns the site's NFS server. Undefined if the machine has no route to it. */
  readonly fileServer?: () => PortService
  /** Creates the trace of a program's request. Undefined if requests aren't counted. */
  readonly startTrace?: (caller: string) => HopTrace
}
