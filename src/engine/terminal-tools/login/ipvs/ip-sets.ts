// Generates, for display only, the ipsets of kube-proxy's IPVS mode. Mirrors `ipsetInfo` in
// pkg/proxy/ipvs.
import type { NodeTopology } from '../../../node/network/endpoints'
import type { RuleTable } from '../../../node/network/rule-table'
import { type ServicePortView, servicePortsOf } from '../proxy/service-ports'

type SetType = 'hash:ip,port' | 'hash:ip,port,ip' | 'hash:ip,port,net' | 'bitmap:port' | 'hash:ip'

export interface IpSet {
  readonly name: string
  readonly type: SetType
  /** The comment that kube-proxy puts on iptables rules that match this ipset. */
  readonly comment: string
  readonly members: readonly string[]
}

interface IpSetContext {
  readonly node: string
  readonly nodeIp: string
  readonly healthPorts: readonly number[]
  /** The addresses that are bound to the dummy interface `kube-ipvs0`. */
  readonly bound: readonly string[]
}

/** Builds a machine's ipsets from its Service rules. */
export function kernelIpSets(
  topology: NodeTopology,
  rules: RuleTable,
  nodeIp: string,
): readonly IpSet[] {
  const healthPorts = [...rules.healthPorts()].map(([port]) => port)
  const ports = servicePortsOf(rules, topology, nodeIp)
  const context = { node: topology.node, nodeIp, healthPorts, bound: rules.addresses(nodeIp) }
  return buildSets(ports, context)
}

/**
 * Builds every ipset of IPVS mode, including the empty ones. The iptables rules of that mode
 * classify packets by these sets of addresses and ports.
 */
function buildSets(
  ports: readonly ServicePortView[],
  { node, nodeIp, healthPorts, bound }: IpSetContext,
): readonly IpSet[] {
  const set = (
    name: string,
    type: SetType,
    comment: string,
    members: readonly string[],
  ): IpSet => ({
    name: `KUBE-${name}`,
    type,
    comment: `Kubernetes ${comment}`,
    members: [...new Set(members)],
  })
  const entry = (ip: string, { protocol, port }: ServicePortView) => `${ip},${protocol}:${port}`
  const hairpinEntries = ports.flatMap((view) =>
    view.reachable
      .filter(({ endpoint }) => endpoint.nodeName === node)
      .map(({ ip, port }) => `${ip},${view.protocol}:${port},${ip}`),
  )
  const local = ports.filter(({ isExternalLocal }) => isExternalLocal)
  const others = ports.filter(({ isExternalLocal }) => !isExternalLocal)
  const externalIpEntries = (views: readonly ServicePortView[]) =>
    views.flatMap((view) => view.externalIps.map((ip) => entry(ip, view)))
  const balancerEntries = (views: readonly ServicePortView[]) =>
    views.flatMap((view) => view.balancerIps.map((ip) => entry(ip, view)))
  const withSourceRanges = ports.filter(({ sourceRanges }) => sourceRanges.length > 0)
  const sources = withSourceRanges.flatMap((view) =>
    balancerEntries([view]).flatMap((to) => view.sourceRanges.map((range) => `${to},${range}`)),
  )
  const fromNode = withSourceRanges.flatMap((view) =>
    view.allowsNode ? view.balancerIps.map((ip) => `${entry(ip, view)},${ip}`) : [],
  )
  const nodePorts = (views: readonly ServicePortView[], protocol: string) =>
    views
      .filter((view) => view.nodePort > 0 && view.protocol === protocol)
      .map(({ nodePort }) => (protocol === 'sctp' ? `${nodeIp},sctp:${nodePort}` : `${nodePort}`))
  const nodePortSets = (protocol: 'tcp' | 'udp') => {
    const [upperProtocol, text] = [
      protocol.toUpperCase(),
      `nodeport ${protocol.toUpperCase()} port`,
    ]
    return [
      set(`NODE-PORT-${upperProtocol}`, 'bitmap:port', `${text} for masquerade purpose`, [
        ...nodePorts(ports, protocol),
      ]),
      set(
        `NODE-PORT-LOCAL-${upperProtocol}`,
        'bitmap:port',
        `${text} with externalTrafficPolicy=local`,
        [...nodePorts(local, protocol)],
      ),
    ]
  }
  const balancer = 'service load balancer ip + port'
  const hashed = "with type 'hash ip:port'"
  const purpose = 'for packet filter purpose'
  const hairpinComment = 'endpoints dst ip:port, source ip for solving hairpin purpose'
  const clusterIps = ports.map((view) => entry(view.clusterIp, view))
  return [
    set('LOOP-BACK', 'hash:ip,port,ip', hairpinComment, hairpinEntries),
    set(
      'CLUSTER-IP',
      'hash:ip,port',
      'service cluster ip + port for masquerade purpose',
      clusterIps,
    ),
    set(
      'EXTERNAL-IP',
      'hash:ip,port',
      'service external ip + port for masquerade and filter purpose',
      externalIpEntries(others),
    ),
    set(
      'EXTERNAL-IP-LOCAL',
      'hash:ip,port',
      'service external ip + port with externalTrafficPolicy=local',
      externalIpEntries(local),
    ),
    set('LOAD-BALANCER', 'hash:ip,port', 'service lb portal', balancerEntries(ports)),
    set(
      'LOAD-BALANCER-FW',
      'hash:ip,port',
      `${balancer} for load balancer with sourceRange`,
      balancerEntries(withSourceRanges),
    ),
    set(
      'LOAD-BALANCER-LOCAL',
      'hash:ip,port',
      `${balancer} with externalTrafficPolicy=local`,
      balancerEntries(local),
    ),
    set(
      'LOAD-BALANCER-SOURCE-IP',
      'hash:ip,port,ip',
      `${balancer} + source IP ${purpose}`,
      fromNode,
    ),
    set(
      'LOAD-BALANCER-SOURCE-CIDR',
      'hash:ip,port,net',
      `${balancer} + source cidr ${purpose}`,
      sources,
    ),
    ...nodePortSets('tcp'),
    ...nodePortSets('udp'),
    set(
      'NODE-PORT-SCTP-HASH',
      'hash:ip,port',
      `nodeport SCTP port for masquerade purpose ${hashed}`,
      nodePorts(ports, 'sctp'),
    ),
    set(
      'NODE-PORT-LOCAL-SCTP-HASH',
      'hash:ip,port',
      `nodeport SCTP port with externalTrafficPolicy=local ${hashed}`,
      nodePorts(local, 'sctp'),
    ),
    set('HEALTH-CHECK-NODE-PORT', 'bitmap:port', 'health check node port', healthPorts.map(String)),
    {
      name: 'KUBE-IPVS-IPS',
      type: 'hash:ip',
      comment: 'Addresses on the ipvs interface',
      members: bound,
    },
  ]
}
