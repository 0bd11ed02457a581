// A per-port view of a node's Service rules, from which iptables, IPVS and nftables output is
// generated. Mirrors kube-proxy's `BaseServicePortInfo` and `CategorizeEndpoints`.
import type { ServicePort } from '../../../api/generated/core-v1'
import { formatAddressRange, isInRange } from '../../../api/networking/address-range'
import type { NodeTopology, ServiceBackend } from '../../../node/network/endpoints'
import type { RuleTable } from '../../../node/network/rule-table'
import type { Destination } from '../../../node/network/rules'

/** One port of a Service, as the kube-proxy on one node sees it. */
export interface ServicePortView {
  /** The Service port's full name, such as `default/web:http`. An unnamed port has no colon. */
  readonly name: string
  /** The Service, as `namespace/name`. */
  readonly service: string
  readonly portName: string
  readonly protocol: string
  readonly port: number
  /** The node port, or 0 if the Service port has none. */
  readonly nodePort: number
  readonly clusterIp: string
  readonly externalIps: readonly string[]
  readonly balancerIps: readonly string[]
  /**
   * The client CIDRs that may use the load balancer addresses (`loadBalancerSourceRanges`). Empty
   * if all clients may.
   */
  readonly sourceRanges: readonly string[]
  /** Whether the node's own address is in `sourceRanges`. */
  readonly allowsNode: boolean
  /** The timeout of client IP session affinity, in seconds, or 0 without affinity. */
  readonly affinitySeconds: number
  /** Whether the Service's `internalTrafficPolicy` is `Local`. */
  readonly isInternalLocal: boolean
  /** Whether the Service's `externalTrafficPolicy` is `Local`. */
  readonly isExternalLocal: boolean
  /** Whether the Service port has a node port, an external IP or a load balancer IP. */
  readonly isExposed: boolean
  /** Whether the Service port has an endpoint on any node. */
  readonly hasEndpoints: boolean
  /**
   * The endpoints for the `Cluster` traffic policy. Empty if no traffic to this port uses that
   * policy.
   */
  readonly cluster: readonly ServiceBackend[]
  /**
   * The endpoints on this node, for the `Local` traffic policy. Empty if no traffic to this port
   * uses that policy.
   */
  readonly local: readonly ServiceBackend[]
  /** All endpoints that this node may send traffic to: the union of `cluster` and `local`. */
  readonly reachable: readonly ServiceBackend[]
}

interface AddressedDestination extends Destination {
  readonly address: string
}

const noBackends: readonly ServiceBackend[] = []

/**
 * Groups a node's Service rules by Service port, in the order in which they were added. Includes
 * only the IP family of `nodeIp`.
 */
export function servicePortsOf(
  rules: RuleTable,
  topology: NodeTopology,
  nodeIp: string,
): readonly ServicePortView[] {
  const byPort = new Map<ServicePort, AddressedDestination[]>()
  for (const destination of rules.destinations(nodeIp.includes(':') ? 'IPv6' : 'IPv4')) {
    const existing = byPort.get(destination.port)
    if (existing) existing.push(destination)
    else byPort.set(destination.port, [destination])
  }
  return [...byPort.values()].map((all) => viewOf(all, topology, nodeIp))
}

function viewOf(
  all: readonly AddressedDestination[],
  topology: NodeTopology,
  nodeIp: string,
): ServicePortView {
  const [first] = all as [AddressedDestination]
  const { service, port, endpoints, affinitySeconds, isExposed } = first
  const addresses = (reach: Destination['reach']) =>
    all.filter((destination) => destination.reach === reach).map(({ address }) => address)
  const isLocal = (isInternal: boolean) =>
    all.some(
      (destination) => destination.isLocal && (destination.reach === 'clusterIP') === isInternal,
    )
  const [isInternalLocal, isExternalLocal] = [isLocal(true), isLocal(false)]
  const allowed = all.flatMap((destination) =>
    destination.reach === 'balancer' ? (destination.allowed ?? []) : [],
  )
  const ranges = new Map(allowed.map((range) => [formatAddressRange(range), range]))
  const cluster = !isInternalLocal || isExposed ? endpoints.clusterEndpoints(topology) : noBackends
  const local =
    isInternalLocal || isExternalLocal ? endpoints.localEndpoints(topology.node) : noBackends
  return {
    name: port.name ? `${service}:${port.name}` : service,
    service,
    portName: port.name ?? '',
    protocol: (port.protocol ?? 'TCP').toLowerCase(),

    port: port.port,
    nodePort: port.nodePort ?? 0,
    clusterIp: addresses('clusterIP')[0] ?? '',
    externalIps: addresses('externalIP'),
    balancerIps: addresses('balancer'),
    sourceRanges: [...ranges.keys()],
    allowsNode: [...ranges.values()].some((range) => isInRange(range, nodeIp)),
    affinitySeconds,
    isInternalLocal,
    isExternalLocal,
    isExposed,
    cluster,
    local,
    hasEndpoints: endpoints.hasEndpoints,
    reachable: [...new Set([...cluster, ...local])],
  }
}
