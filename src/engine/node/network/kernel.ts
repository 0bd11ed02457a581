import { type AddressRange, isInRange } from '../../api/networking/address-range'
import type { MachineHost } from '../../sim/process'
import type { Micros } from '../../sim/time'
import type { IpProtocol } from '../../userland/net/network'
import type { PodPort } from '../../userland/net/pod-port'
import type { NodeTopology } from './endpoints'
import { PolicyTable } from './policy-table'
import { defaultProxySettings, type ProxyMode, type ProxySettings } from './proxy-settings'
import { RouteTable } from './route-table'
import { RuleTable } from './rule-table'
import { VirtualServers } from './virtual-servers'

/**
 * The network state in a machine's Linux kernel. It outlives the processes that wrote it, and is
 * lost at power-off.
 */
export interface KernelNetwork {
  /** The pods attached to the pod network, by IP address. */
  readonly pods: Map<string, PodPort>
  /** Maps each address of a dual-stack pod to its address in the other IP family. */
  readonly otherFamily: Map<string, string>
  /** The machine's IPv6 address. Undefined if it has none. */
  ip6?: string
  /** The addresses of the pods' bridge, one per IP family. Undefined until the pod CIDR is known. */
  bridgeIps?: readonly string[]
  /** The `hostNetwork` pods, by sandbox ID. */
  readonly hostPods: Map<string, PodPort>
  /** The `hostPort` mappings to pod addresses, keyed by `hostPortKey`. */
  readonly hostPorts: Map<string, { readonly ip: string; readonly port: number }>
  readonly rules: RuleTable
  /** The Service CIDRs, from which cluster IPs are allocated. */
  serviceRanges: readonly AddressRange[]
  /** The settings of the kube-proxy that wrote `rules`. */
  proxy: ProxySettings
  /** The counters of the running kube-proxy, which its HTTP servers report. */
  proxyStats: ProxyStats
  /** Called after `kube-proxy --cleanup` has flushed all Service rules. */
  onFlushed?: () => void
  /**
   * The rules that kube-proxy's previous mode left behind. They remain until they are cleaned up.
   */
  leftover?: { readonly mode: ProxyMode; readonly rules: RuleTable } | undefined
  /** The IPVS state: connections, counters and scheduler positions. */
  servers: VirtualServers
  /** The route table. In a cluster, all nodes share one instance. */
  routes: RouteTable
  readonly policies: PolicyTable
  /** The node's name and zone, which kube-proxy copies from the Node object. */
  topology: NodeTopology
  /**
   * Whether the node is about to be deleted. If so, kube-proxy's `/healthz` fails, so that load
   * balancers send it no new connections.
   */
  isNodeDeleting?: boolean
  /** Whether kube-proxy has seen its Node's deletion. Its pod is then collected, and the rules go stale. */
  isNodeDeleted?: boolean
}

interface ProxyStats {
  serviceChanges: number
  endpointChanges: number
  /** The wall-clock time of the last sync, or 0 before the first. */
  lastSyncAt: Micros
}

export const newProxyStats = (): ProxyStats => ({
  serviceChanges: 0,
  endpointChanges: 0,
  lastSyncAt: 0,
})

export interface HostPortRule {
  readonly hostPort: number
  /** The host address to bind to. Undefined means all of the machine's addresses. */
  readonly hostIp?: string
  /** The transport protocol. Undefined means TCP. */
  readonly protocol?: 'udp' | 'sctp'
}

/** Returns the key of a host port in `KernelNetwork.hostPorts`. */
export const hostPortKey = ({
  hostIp = '',
  hostPort,
  protocol = 'tcp',
}: {
  readonly hostIp?: string
  readonly hostPort: number
  readonly protocol?: IpProtocol
}): string => `${hostIp}:${hostPort}/${protocol}`

/**
 * Returns the rules programmed into IPVS: the current rules in IPVS mode, or those left over from
 * it. Undefined if there are neither.
 */
export function ipvsRules({ proxy, rules, leftover }: KernelNetwork): RuleTable | undefined {
  if (proxy.mode === 'ipvs') return rules
  return leftover?.mode === 'ipvs' ? leftover.rules : undefined
}

/** Whether an address is in a Service CIDR, or is an external address of a Service. */
export const isServiceIp = ({ serviceRanges, rules }: KernelNetwork, ip: string): boolean =>
  serviceRanges.some((range) => isInRange(range, ip)) || rules.has(ip)

const stateName = 'network'

export function kernelNetwork(host: MachineHost): KernelNetwork {
  let state = host.kernelState.get(stateName) as KernelNetwork | undefined
  if (!state) {
    state = {
      pods: new Map(),
      otherFamily: new Map(),
      hostPods: new Map(),
      hostPorts: new Map(),
      rules: new RuleTable(),
      serviceRanges: [],
      proxy: defaultProxySettings,
      proxyStats: newProxyStats(),
      servers: new VirtualServers(),
      routes: new RouteTable(),
      policies: new PolicyTable(),
      topology: { node: '' },
    }
    host.kernelState.set(stateName, state)
  }
  return state
}
