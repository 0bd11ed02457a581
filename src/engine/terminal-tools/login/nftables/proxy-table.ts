// Generates, for display only, the table of kube-proxy's nftables mode. Mirrors `setupNFTables` and
// `syncProxyRules` in pkg/proxy/nftables.
import { formatAddressRange } from '../../../api/networking/address-range'
import type { ServiceBackend } from '../../../node/network/endpoints'
import type { KernelNetwork } from '../../../node/network/kernel'
import { serverAddress } from '../../../node/network/virtual-servers'
import { type Micros, seconds } from '../../../sim/time'
import { type ServicePortView, servicePortsOf } from '../proxy/service-ports'
import { endpointChainBase, portChainBase } from './names'
import { elementsLine, type NftObject, type NftTable } from './table'

interface ProxyTableContext {
  readonly nodeIp: string
  readonly podRange: string
  readonly now: Micros
}

const addressType = 'type ipv4_addr'
const serviceType = `${addressType} . inet_proto . inet_service : verdict`
const portType = 'type inet_proto . inet_service : verdict'
const byAddress = 'ip daddr . meta l4proto . th dport vmap'
const counter = 'traffic-to-invalid-ports'
const jumpIfNew = 'ct state new jump'
const hook = (type: string, hookName: string, priority: string) =>
  `type ${type} hook ${hookName} priority ${priority}; policy accept;`

/** Builds the `kube-proxy` nftables table. Undefined if kube-proxy runs in another mode. */
export function proxyTable(
  kernel: KernelNetwork,
  context: ProxyTableContext,
): NftTable | undefined {
  const { proxy, rules, topology } = kernel
  if (proxy.mode !== 'nftables') return undefined
  const ports = servicePortsOf(rules, topology, context.nodeIp)
  const chain = (name: string, ...lines: readonly string[]): NftObject => ({
    kind: 'chain',
    name,
    lines,
  })
  const isIpv6 = context.nodeIp.includes(':')
  const range = kernel.serviceRanges.find(({ size }) => (typeof size === 'bigint') === isIpv6)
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
      ...setsOf(kernel, ports, context),
      ...mapsOf(ports),
      chain(
        'filter-prerouting',
        hook('filter', 'prerouting', 'dstnat - 10'),
        `${jumpIfNew} firewall-check`,
      ),
      chain(
        'filter-input',
        hook('filter', 'input', '-110'),
        `${jumpIfNew} nodeport-endpoints-check`,
        `${jumpIfNew} service-endpoints-check`,
      ),
      chain(
        'filter-forward',
        hook('filter', 'forward', '-110'),
        `${jumpIfNew} service-endpoints-check`,
        `${jumpIfNew} cluster-ips-check`,
      ),
      chain(
        'filter-output',
        hook('filter', 'output', '-110'),
        `${jumpIfNew} service-endpoints-check`,
        `${jumpIfNew} firewall-check`,
      ),
      chain(
        'filter-output-post-dnat',
        hook('filter', 'output', '-90'),
        `${jumpIfNew} cluster-ips-check`,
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
      ...ports.flatMap((view) => chainsOf(view, context.podRange)),
    ],
  }
}

function setsOf(
  { proxy, rules }: KernelNetwork,
  ports: readonly ServicePortView[],
  { nodeIp, now }: ProxyTableContext,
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
    const keyPrefix = `${service}:${portName}|`
    return reachable.map((backend): NftObject => {
      const clients = [...rules.affinity]
        .filter(([key, to]) => key.startsWith(keyPrefix) && to.backend === serverAddress(backend))
        .filter(([, { until }]) => until > now)
        .map(([key, { until }]) => {
          const secondsLeft = Math.ceil((until - now) / seconds(1))
          return `${key.slice(keyPrefix.length)} expires ${formatNftDuration(secondsLeft)}`
        })
      return {
        kind: 'set',
        name: `affinity-${endpointChainBase(view, backend)}`,
        lines: [
          addressType,
          'size 65535',
          'flags dynamic,timeout',
          `timeout ${formatNftDuration(affinitySeconds)}`,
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
function formatNftDuration(totalSeconds: number): string {
  const parts = [
    [Math.floor(totalSeconds / 86_400), 'd'],
    [Math.floor(totalSeconds / 3_600) % 24, 'h'],
    [Math.floor(totalSeconds / 60) % 60, 'm'],
    [totalSeconds % 60, 's'],
  ] as const
  return parts.map(([count, unit]) => (count > 0 ? `${count}${unit}` : '')).join('') || '0s'
}

/**
 * Returns the endpoints for traffic to a Service's cluster IP, according to its
 * `internalTrafficPolicy`.
 */
const internalBackends = ({
  isInternalLocal,
  local,
  cluster,
}: ServicePortView): readonly ServiceBackend[] => (isInternalLocal ? local : cluster)
/**
 * Returns the endpoints for external traffic to a Service, according to its
 * `externalTrafficPolicy`.
 */
const externalBackends = ({
  isExternalLocal,
  local,
  cluster,
}: ServicePortView): readonly ServiceBackend[] => (isExternalLocal ? local : cluster)
const hasFirewall = ({ balancerIps, sourceRanges }: ServicePortView): boolean =>
  balancerIps.length > 0 && sourceRanges.length > 0

function mapsOf(ports: readonly ServicePortView[]): readonly NftObject[] {
  const map = (name: string, type: string, comment: string, elements: readonly string[]) => ({
    kind: 'map' as const,
    name,
    lines: [type, `comment "${comment}"`, ...elementsLine(elements)],
  })
  const addressKey = ({ protocol, port }: ServicePortView, ip: string) =>
    `${ip} . ${protocol} . ${port}`
  const nodePortKey = ({ protocol, nodePort }: ServicePortView) => `${protocol} . ${nodePort}`
  const verdict = ({ hasEndpoints }: ServicePortView) =>
    hasEndpoints ? 'drop' : 'goto reject-chain'
  const noEndpointVerdict = (view: ServicePortView) => ` comment "${view.name}" : ${verdict(view)}`
  const externalAddresses = (view: ServicePortView) => [...view.externalIps, ...view.balancerIps]
  const services = ports.flatMap((view) => {
    const internalVerdict = `goto ${view.isInternalLocal ? 'local' : 'service'}-${portChainBase(view)}`
    return [
      ...(internalBackends(view).length > 0
        ? [`${addressKey(view, view.clusterIp)} : ${internalVerdict}`]
        : []),
      ...externalAddresses(view).flatMap((ip) =>
        view.hasEndpoints ? [`${addressKey(view, ip)} : goto external-${portChainBase(view)}`] : [],
      ),
    ]
  })
  const withoutEndpoints = ports.flatMap((view) => [
    ...(internalBackends(view).length === 0
      ? [addressKey(view, view.clusterIp) + noEndpointVerdict(view)]
      : []),
    ...(externalBackends(view).length === 0
      ? externalAddresses(view).map((ip) => addressKey(view, ip) + noEndpointVerdict(view))
      : []),
  ])
  const withNodePorts = ports.filter(({ nodePort }) => nodePort > 0)
  return [
    map(
      'no-endpoint-services',
      serviceType,
      'vmap to drop or reject packets to services with no endpoints',
      withoutEndpoints,
    ),
    map(
      'no-endpoint-nodeports',
      portType,
      'vmap to drop or reject packets to service nodeports with no endpoints',
      withNodePorts
        .filter((view) => externalBackends(view).length === 0)
        .map((view) => nodePortKey(view) + noEndpointVerdict(view)),
    ),
    map(
      'firewall-ips',
      serviceType,
      'destinations that are subject to LoadBalancerSourceRanges',
      ports
        .filter(hasFirewall)
        .flatMap((view) =>
          view.balancerIps.map(
            (ip) => `${addressKey(view, ip)} : goto firewall-${portChainBase(view)}`,
          ),
        ),
    ),
    map('service-ips', serviceType, 'ClusterIP, ExternalIP and LoadBalancer IP traffic', services),
    map(
      'service-nodeports',
      portType,
      'NodePort traffic',
      withNodePorts
        .filter(({ hasEndpoints }) => hasEndpoints)
        .map((view) => `${nodePortKey(view)} : goto external-${portChainBase(view)}`),
    ),
  ]
}

/**
 * Builds the chains of one Service port: `service-` and `local-` for the two traffic policies,
 * `external-` and `firewall-` for external traffic, and one `endpoint-` chain per endpoint.
 */
function chainsOf(view: ServicePortView, podRange: string): readonly NftObject[] {
  const { protocol, port, clusterIp, cluster, local, affinitySeconds, isExternalLocal } = view
  const name = portChainBase(view)
  const chains: NftObject[] = []
  const addChain = (chain: string, lines: readonly string[]) => {
    if (lines.length > 0) chains.push({ kind: 'chain', name: chain, lines })
  }
  const mark = 'jump mark-for-masquerade'
  const masqueradeOffCluster = `ip daddr ${clusterIp} ${protocol} dport ${port} ip saddr != ${podRange} ${mark}`
  const loadBalancingRules = (
    backends: readonly ServiceBackend[],
    isInternal: boolean,
  ): readonly string[] => {
    if (backends.length === 0) return []
    const endpointNames = backends.map((backend) => endpointChainBase(view, backend))
    const affinityRules = endpointNames.map(
      (endpointName) => `ip saddr @affinity-${endpointName} goto endpoint-${endpointName}`,
    )
    const verdicts = endpointNames.map(
      (endpointName, index) => `${index} : goto endpoint-${endpointName}`,
    )
    return [
      ...(isInternal ? [masqueradeOffCluster] : []),
      ...(affinitySeconds > 0 ? affinityRules : []),
      `numgen random mod ${backends.length} vmap { ${verdicts.join(', ')} }`,
    ]
  }
  if (view.isExposed && view.hasEndpoints) {
    const next = isExternalLocal ? `goto local-${name}` : `goto service-${name}`
    const shortCircuitRules = [
      `ip saddr ${podRange} goto service-${name} comment "short-circuit pod traffic"`,
      `fib saddr type local ${mark} comment "masquerade local traffic"`,
      `fib saddr type local goto service-${name} comment "short-circuit local traffic"`,
    ]
    const last = externalBackends(view).length > 0 ? [next] : []
    addChain(`external-${name}`, [...(isExternalLocal ? shortCircuitRules : [mark]), ...last])
  }
  if (hasFirewall(view)) {
    const sources = [...view.sourceRanges, ...(view.allowsNode ? view.balancerIps : [])]
    const [only = ''] = sources
    const list = sources.length === 1 ? only : `{ ${sources.join(', ')} }`
    addChain(`firewall-${name}`, [`ip saddr != ${list} drop`])
  }
  addChain(`service-${name}`, loadBalancingRules(cluster, !view.isInternalLocal))
  addChain(`local-${name}`, loadBalancingRules(local, view.isInternalLocal))
  for (const backend of view.reachable) {
    const endpointName = endpointChainBase(view, backend)
    addChain(`endpoint-${endpointName}`, [
      `ip saddr ${backend.ip} ${mark}`,
      ...(affinitySeconds > 0 ? [`update @affinity-${endpointName} { ip saddr }`] : []),
      `meta l4proto ${protocol} dnat to ${serverAddress(backend)}`,
    ])
  }
  return chains
}
