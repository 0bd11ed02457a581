import type { ServicePort } from '../../../api/generated/core-v1'
import { formatAddressRange, isInRange } from '../../../api/machinery/address-range'
import type { Backend, NodeTopology } from '../../../node/network/endpoints'
import type { RuleTable } from '../../../node/network/rule-table'
import type { Destination } from '../../../node/network/rules'

/** One port of a Service, as the kube-proxy of one node sees it. */
export interface ServicePortView {
  /** `default/web:http`; without a colon where the port has no name. */
  readonly name: string
  /** `namespace/name`. */
  readonly service: string
  readonly portName: string
  readonly protocol: string
  readonly port: number
  /** 0: none. */
  readonly nodePort: number
  readonly clusterIp: string
  readonly externalIps: readonly string[]
  readonly balancerIps: readonly string[]
  /** Who may use a load balancer's address; empty: everybody. */
  readonly sourceRanges: readonly string[]
  /** Whether the node itself is among them. */
  readonly allowsNode: boolean
  /** 0: no affinity. */
  readonly affinitySeconds: number
  /** Traffic policies `Local`. */
  readonly isInsideLocal: boolean
  readonly isOutsideLocal: boolean
  readonly isExposed: boolean
  /** There is an endpoint somewhere. */
  readonly hasEndpoints: boolean
  /** For the policy `Cluster`, when anything needs it. */
  readonly cluster: readonly Backend[]
  /** For the policy `Local`, likewise. */
  readonly local: readonly Backend[]
  /** All that this node may lead to. */
  readonly reachable: readonly Backend[]
}

interface Addressed extends Destination {
  readonly address: string
}

const none: readonly Backend[] = []

/** What a node's rules say, port by port, in the order in which they came: those of its address' family. */
export function servicePortsOf(
  rules: RuleTable,
  place: NodeTopology,
  nodeIp: string,
): readonly ServicePortView[] {
  const byPort = new Map<ServicePort, Addressed[]>()
  for (const destination of rules.destinations(nodeIp.includes(':') ? 'IPv6' : 'IPv4')) {
    const known = byPort.get(destination.port)
    if (known) known.push(destination)
    else byPort.set(destination.port, [destination])
  }
  return [...byPort.values()].map((all) => viewOf(all, place, nodeIp))
}

function viewOf(all: readonly Addressed[], place: NodeTopology, nodeIp: string): ServicePortView {
  const [first] = all as [Addressed]
  const { service, port, endpoints, affinitySeconds, isExposed } = first
  const addresses = (reach: Destination['reach']) =>
    all.filter((each) => each.reach === reach).map(({ address }) => address)
  const isLocal = (isInside: boolean) =>
    all.some((each) => each.isLocal && (each.reach === 'clusterIP') === isInside)
  const [isInsideLocal, isOutsideLocal] = [isLocal(true), isLocal(false)]
  const allowed = all.flatMap((each) => (each.reach === 'balancer' ? (each.allowed ?? []) : []))
  const ranges = new Map(allowed.map((range) => [formatAddressRange(range), range]))
  const cluster = !isInsideLocal || isExposed ? endpoints.clusterEndpoints(place) : none
  const local = isInsideLocal || isOutsideLocal ? endpoints.localEndpoints(place.node) : none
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
    isInsideLocal,
    isOutsideLocal,
    isExposed,
    cluster,
    local,
    hasEndpoints: endpoints.hasEndpoints,
    reachable: [...new Set([...cluster, ...local])],
  }
}
