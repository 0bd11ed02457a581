import type { NodeInfo } from './node-info'

const zoneLabel = 'topology.kubernetes.io/zone'
const regionLabel = 'topology.kubernetes.io/region'

export const zoneOf = ({ labels }: NodeInfo): string =>
  `${labels[regionLabel] ?? ''}/${labels[zoneLabel] ?? ''}`

/** Orders nodes round-robin across zones, like kube-scheduler's `nodeTree`. */
export function interleaveZones(nodes: Iterable<NodeInfo>): NodeInfo[] {
  const zones = new Map<string, NodeInfo[]>()
  for (const node of nodes) {
    const zone = zoneOf(node)
    const members = zones.get(zone)
    if (members) members.push(node)
    else zones.set(zone, [node])
  }
  const ordered: NodeInfo[] = []
  let remaining = [...zones.values()]
  for (let round = 0; remaining.length > 0; round++) {
    remaining = remaining.filter((members) => round < members.length)
    for (const members of remaining) ordered.push(members[round] as NodeInfo)
  }
  return ordered
}
