// Generates, for display only, the table of kube-proxy's nftables mode. Mirrors `setupNFTables` and
// `syncProxyRules` in pkg/proxy/nftables.
import { formatAddressRange } from '../../../api/machinery/address-range'
import type { Backend } from '../../../node/network/endpoints'
import type { KernelNetwork } from '../../../node/network/kernel'
import { serverAddress } from '../../../node/network/virtual-servers'
import { type Micros, seconds } from '../../../sim/time'
import { type ServicePortView, servicePortsOf } from '../proxy/service-ports'
import { endpointChain, portChain } from './names'
import { elementsLine, type NftObject, type NftTable } from './table'

interface Around {
  readonly nodeIp: string
  readonly podRange: string
  readonly now: Micros
}

const addressType = 'type ipv4_addr'
const serviceType = `${addressType} . inet_proto . inet_service : verdict`
const portType = 'type inet_proto . inet_service : verdict'
const byAddress = 'ip daddr . meta l4proto . th dport vmap'
const counter = 'traffic-to-invalid-ports'
const isNew = 'ct state new jump'
const hook = (type: string, at: string, priority: string) =>
  `type ${type} hook ${at} priority ${priority}; policy accept;`

/** Builds the `kube-proxy` nftables table. Undefined if kube-proxy runs in another mode. */
export function proxyTable(kernel: KernelNetwork, around: Around): NftTable | undefined {
  const { proxy, rules, topology } = kernel
  if (proxy.mode !== 'nftables') return undefined
  const ports = servicePortsOf(rules, topology, around.nodeIp)
  const chain = (name: string, ...lines: readonly string[]): NftObject => ({
    kind: 'chain',
    name,
    lines,
  })
  const isSix = around.nodeIp.includes(':')
  const range = proxy.serviceRanges?.find(({ size }) => (typeof size === 'bigint') === isSix)
  const { nodePortAddresses } = proxy
  const toNode = nodePortAddresses ? 'ip daddr @nodeport-ips' : 'ip daddr != 127.0.0.0/8'
  const local = nodePortAddresses ? toNode : `fib daddr type local ${toNode}`
  const byPort = 'meta l4proto . th dport vmap'
  const unallocated = range
    ? [
        `ip daddr ${formatAddressRange(range)} drop comment "Drop traffic to unallocated ClusterIPs"`,
      ]
    : []
  return {
    family: 'ip',
    name: 'kube-proxy',
    comment: 'rules for kube-proxy',
    objects: [
      {
        kind: 'counter',
        name: counter,
        lines: [
          'comment "track packets sent to invalid ports of cluster ips"',
          'packets 0 bytes 0',
        ],
      },
      ...setsOf(kernel, ports, around),
      ...mapsOf(ports),
      chain(
        'filter-prerouting',
        hook('filter', 'prerouting', 'dstnat - 10'),
        `${isNew} firewall-check`,
      ),
      chain(
        'filter-input',
        hook('filter', 'input', '-110'),
        `${isNew} nodeport-endpoints-check`,
        `${isNew} service-endpoints-check`,
      ),
      chain(
        'filter-forward',
        hook('filter', 'forward', '-110'),
        `${isNew} service-endpoints-check`,
        `${isNew} cluster-ips-check`,
      ),
      chain(
        'filter-output',
        hook('filter', 'output', '-110'),
        `${isNew} service-endpoints-check`,
        `${isNew} firewall-check`,
      ),
      chain(
        'filter-output-post-dnat',
        hook('filter', 'output', '-90'),
        `${isNew} cluster-ips-check`,
      ),
      chain('nat-prerouting', hook('nat', 'prerouting', 'dstnat'), 'jump services'),
      chain('nat-output', hook('nat', 'output', '-100'), 'jump services'),
      chain('nat-postrouting', hook('nat', 'postrouting', 'srcnat'), 'jump masquerading'),
      chain('nodeport-endpoints-check', `${toNode} ${byPort} @no-endpoint-nodeports`),
      chain('service-endpoints-check', `${byAddress} @no-endpoint-services`),
      chain('firewall-check', `${byAddress} @firewall-ips`),
      chain('services', `${byAddress} @service-ips`, `${local} ${byPort} @service-nodeports`),
      chain(
        'masquerading',
        'meta mark & 0x00004000 == 0x00000000 return',
        'meta mark set meta mark ^ 0x00004000',
        'masquerade fully-random',
      ),
      chain(
        'cluster-ips-check',
        `ip daddr @cluster-ips counter name "${counter}" reject comment "Reject traffic to invalid ports of ClusterIPs"`,
        ...unallocated,
      ),
      chain('mark-for-masquerade', 'meta mark set meta mark | 0x00004000'),
      chain(
        'reject-chain',
        'comment "helper for @no-endpoint-services / @no-endpoint-nodeports"',
        'reject',
      ),
      ...ports.flatMap((view) => chainsOf(view, around.podRange)),
    ],
  }
}

function setsOf(
  { proxy, rules }: KernelNetwork,
  ports: readonly ServicePortView[],
  { nodeIp, now }: Around,
): readonly NftObject[] {
  const clusterIps = [...new Set(ports.map(({ clusterIp }) => clusterIp))]
  const set = (name: string, comment: string, elements: readonly string[]): NftObject => ({
    kind: 'set',
    name,
    lines: [addressType, `comment "${comment}"`, ...elementsLine(elements, 2)],
  })
  const affinities = ports.flatMap((view) => {
    const { affinitySeconds, service, portName, reachable } = view
    if (affinitySeconds === 0) return []
    const start = `${service}:${portName}|`
    return reachable.map((backend): NftObject => {
      const clients = [...rules.affinity]
        .filter(([key, to]) => key.startsWith(start) && to.backend === serverAddress(backend))
        .filter(([, { until }]) => until > now)
        .map(([key, { until }]) => {
          const left = Math.ceil((until - now) / seconds(1))
          return `${key.slice(start.length)} expires ${timeText(left)}`
        })
      return {
        kind: 'set',
        name: `affinity-${endpointChain(view, backend)}`,
        lines: [
          addressType,
          'size 65535',
          'flags dynamic,timeout',
          `timeout ${timeText(affinitySeconds)}`,
          ...elementsLine(clients),
        ],
      }
    })
  })
  return [
    set('cluster-ips', 'Active ClusterIPs', clusterIps),
    ...(proxy.nodePortAddresses
      ? [set('nodeport-ips', 'IPs that accept NodePort traffic', [nodeIp])]
      : []),
    ...affinities,
  ]
}

/** Formats a number of seconds as nft does, such as `3h` or `1m30s`. */
function timeText(total: number): string {
  const parts = [
    [Math.floor(total / 86_400), 'd'],
    [Math.floor(total / 3_600) % 24, 'h'],
    [Math.floor(total / 60) % 60, 'm'],
    [total % 60, 's'],
  ] as const
  return parts.map(([count, unit]) => (count > 0 ? `${count}${unit}` : '')).join('') || '0s'
}

/**
 * Returns the endpoints for traffic to a Service's cluster IP, according to its
 * `internalTrafficPolicy`.
 */
const insideOf = ({ isInsideLocal, local, cluster }: ServicePortView): readonly Backend[] =>
  isInsideLocal ? local : cluster
/**
 * Returns the endpoints for external traffic to a Service, according to its
 * `externalTrafficPolicy`.
 */
const outsideOf = ({ isOutsideLocal, local, cluster }: ServicePortView): readonly Backend[] =>
  isOutsideLocal ? local : cluster
const hasFirewall = ({ balancerIps, sourceRanges }: ServicePortView): boolean =>
  balancerIps.length > 0 && sourceRanges.length > 0

function mapsOf(ports: readonly ServicePortView[]): readonly NftObject[] {
  const map = (name: string, type: string, comment: string, elements: readonly string[]) => ({
    kind: 'map' as const,
    name,
    lines: [type, `comment "${comment}"`, ...elementsLine(elements)],
  })
  const at = ({ protocol, port }: ServicePortView, ip: string) => `${ip} . ${protocol} . ${port}`
  const atNode = ({ protocol, nodePort }: ServicePortView) => `${protocol} . ${nodePort}`
  const verdict = ({ hasEndpoints }: ServicePortView) =>
    hasEndpoints ? 'drop' : 'goto reject-chain'
  const said = (view: ServicePortView) => ` comment "${view.name}" : ${verdict(view)}`
  const outer = (view: ServicePortView) => [...view.externalIps, ...view.balancerIps]
  const services = ports.flatMap((view) => {
    const inside = `goto ${view.isInsideLocal ? 'local' : 'service'}-${portChain(view)}`
    return [
      ...(insideOf(view).length > 0 ? [`${at(view, view.clusterIp)} : ${inside}`] : []),
      ...outer(view).flatMap((ip) =>
        view.hasEndpoints ? [`${at(view, ip)} : goto external-${portChain(view)}`] : [],
      ),
    ]
  })
  const unserved = ports.flatMap((view) => [
    ...(insideOf(view).length === 0 ? [at(view, view.clusterIp) + said(view)] : []),
    ...(outsideOf(view).length === 0 ? outer(view).map((ip) => at(view, ip) + said(view)) : []),
  ])
  const atNodes = ports.filter(({ nodePort }) => nodePort > 0)
  return [
    map(
      'no-endpoint-services',
      serviceType,
      'vmap to drop or reject packets to services with no endpoints',
      unserved,
    ),
    map(
      'no-endpoint-nodeports',
      portType,
      'vmap to drop or reject packets to service nodeports with no endpoints',
      atNodes
        .filter((view) => outsideOf(view).length === 0)
        .map((view) => atNode(view) + said(view)),
    ),
    map(
      'firewall-ips',
      serviceType,
      'destinations that are subject to LoadBalancerSourceRanges',
      ports
        .filter(hasFirewall)
        .flatMap((view) =>
          view.balancerIps.map((ip) => `${at(view, ip)} : goto firewall-${portChain(view)}`),
        ),
    ),
    map('service-ips', serviceType, 'ClusterIP, ExternalIP and LoadBalancer IP traffic', services),
    map(
      'service-nodeports',
      portType,
      'NodePort traffic',
      atNodes
        .filter(({ hasEndpoints }) => hasEndpoints)
        .map((view) => `${atNode(view)} : goto external-${portChain(view)}`),
    ),
  ]
}

/**
 * Builds the chains of one Service port: `service-` and `local-` for the two traffic policies,
 * `external-` and `firewall-` for external traffic, and one `endpoint-` chain per endpoint.
 */
function chainsOf(view: ServicePortView, podRange: string): readonly NftObject[] {
  const { protocol, port, clusterIp, cluster, local, affinitySeconds, isOutsideLocal } = view
  const name = portChain(view)
  const found: NftObject[] = []
  const put = (chain: string, lines: readonly string[]) => {
    if (lines.length > 0) found.push({ kind: 'chain', name: chain, lines })
  }
  const mark = 'jump mark-for-masquerade'
  const fromOutside = `ip daddr ${clusterIp} ${protocol} dport ${port} ip saddr != ${podRange} ${mark}`
  const shares = (backends: readonly Backend[], isInside: boolean): readonly string[] => {
    if (backends.length === 0) return []
    const ends = backends.map((backend) => endpointChain(view, backend))
    const kept = ends.map((end) => `ip saddr @affinity-${end} goto endpoint-${end}`)
    const turns = ends.map((end, index) => `${index} : goto endpoint-${end}`)
    return [
      ...(isInside ? [fromOutside] : []),
      ...(affinitySeconds > 0 ? kept : []),
      `numgen random mod ${backends.length} vmap { ${turns.join(', ')} }`,
    ]
  }
  if (view.isExposed && view.hasEndpoints) {
    const next = isOutsideLocal ? `goto local-${name}` : `goto service-${name}`
    const short = [
      `ip saddr ${podRange} goto service-${name} comment "short-circuit pod traffic"`,
      `fib saddr type local ${mark} comment "masquerade local traffic"`,
      `fib saddr type local goto service-${name} comment "short-circuit local traffic"`,
    ]
    const last = outsideOf(view).length > 0 ? [next] : []
    put(`external-${name}`, [...(isOutsideLocal ? short : [mark]), ...last])
  }
  if (hasFirewall(view)) {
    const sources = [...view.sourceRanges, ...(view.allowsNode ? view.balancerIps : [])]
    const [only = ''] = sources
    const list = sources.length === 1 ? only : `{ ${sources.join(', ')} }`
    put(`firewall-${name}`, [`ip saddr != ${list} drop`])
  }
  put(`service-${name}`, shares(cluster, !view.isInsideLocal))
  put(`local-${name}`, shares(local, view.isInsideLocal))
  for (const backend of view.reachable) {
    const end = endpointChain(view, backend)
    put(`endpoint-${end}`, [
      `ip saddr ${backend.ip} ${mark}`,
      ...(affinitySeconds > 0 ? [`update @affinity-${end} { ip saddr }`] : []),
      `meta l4proto ${protocol} dnat to ${serverAddress(backend)}`,
    ])
  }
  return found
}
