// Generates, for display only, the rules of kube-proxy's iptables mode. Mirrors `syncProxyRules` in
// pkg/proxy/iptables.
import type { ServiceBackend } from '../../../node/network/endpoints'
import { serverAddress } from '../../../node/network/virtual-servers'
import { chainNameHash } from '../proxy/hashed-name'
import type { ServicePortView } from '../proxy/service-ports'
import {
  comment,
  inState,
  matchLocalAddress,
  matchMark,
  oneIn,
  type Rule,
  type RuleMatch,
  type TableBuilder,
  toPort,
} from './table'

export interface ProxyTables {
  readonly nat: TableBuilder
  readonly filter: TableBuilder
  /** The cluster's pod CIDR. */
  readonly podRange: string
}

const portalsComment = 'kubernetes service portals'
const forwardingComment = 'kubernetes forwarding rules'
export const rejectOptions = {
  saved: '--reject-with icmp-port-unreachable',
  listed: 'reject-with icmp-port-unreachable',
}

/** Writes all the chains and rules that kube-proxy installs in iptables mode. */
export function writeIptablesModeRules(
  ports: readonly ServicePortView[],
  tables: ProxyTables,
): void {
  const { nat, filter } = tables
  nat.flush('KUBE-SERVICES', 'KUBE-NODEPORTS', 'KUBE-POSTROUTING', 'KUBE-MARK-MASQ')
  filter.flush('KUBE-SERVICES', 'KUBE-EXTERNAL-SERVICES', 'KUBE-FORWARD', 'KUBE-NODEPORTS')
  filter.flush('KUBE-PROXY-FIREWALL')
  for (const table of [nat, filter]) table.flush('KUBE-PROXY-CANARY')
  addFilterJumps(filter)
  addMasquerade(nat)
  for (const port of ports) {
    addEntryRules(port, tables)
    addChains(port, tables)
  }
  nat.add('KUBE-SERVICES', {
    matches: [
      comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain'),
      matchLocalAddress('dst'),
    ],
    target: 'KUBE-NODEPORTS',
  })
}

/**
 * Adds the jumps from the built-in filter chains to kube-proxy's chains, which drop or reject
 * traffic that has no endpoints or comes from a disallowed source.
 */
function addFilterJumps(filter: TableBuilder): void {
  const jump = (text: string, target: string, ...first: readonly RuleMatch[]): Rule => ({
    matches: [...first, comment(text)],
    target,
  })
  const isNew = inState('NEW')
  const firewallJump = jump('kubernetes load balancer firewall', 'KUBE-PROXY-FIREWALL', isNew)
  const services = jump(portalsComment, 'KUBE-SERVICES', isNew)
  const externalComment = 'kubernetes externally-visible service portals'
  const external = jump(externalComment, 'KUBE-EXTERNAL-SERVICES', isNew)
  const health = jump('kubernetes health check service ports', 'KUBE-NODEPORTS')
  filter.ensure('INPUT', firewallJump, health, external)
  filter.ensure(
    'FORWARD',
    firewallJump,
    jump(forwardingComment, 'KUBE-FORWARD'),
    services,
    external,
  )
  filter.ensure('OUTPUT', firewallJump, services)
  filter.add('KUBE-FORWARD', { matches: [inState('INVALID')], target: 'DROP' })
  addForwarding(filter)
}

/**
 * Adds the `KUBE-FORWARD` rules that accept traffic marked for masquerading and established
 * connections, regardless of the `FORWARD` policy.
 */
export function addForwarding(filter: TableBuilder): void {
  const conntrackMatches = [
    comment('kubernetes forwarding conntrack rule'),
    inState('RELATED,ESTABLISHED'),
  ]
  filter.add(
    'KUBE-FORWARD',
    { matches: [comment(forwardingComment), matchMark('0x4000/0x4000')], target: 'ACCEPT' },
    { matches: conntrackMatches, target: 'ACCEPT' },
  )
}

/**
 * Adds the nat rules that the iptables and IPVS modes share: the jumps to `KUBE-SERVICES` and
 * `KUBE-POSTROUTING`, and the masquerade chains.
 */
export function addMasquerade(nat: TableBuilder): void {
  const toServices: Rule = { matches: [comment(portalsComment)], target: 'KUBE-SERVICES' }
  nat.ensure('PREROUTING', toServices)
  nat.ensure('OUTPUT', toServices)
  const postroutingMatches = [comment('kubernetes postrouting rules')]
  nat.ensure('POSTROUTING', { matches: postroutingMatches, target: 'KUBE-POSTROUTING' })
  const set = { saved: '--set-xmark 0x4000/0x4000', listed: 'MARK or 0x4000' }
  const clear = { saved: '--set-xmark 0x4000/0x0', listed: 'MARK xor 0x4000' }
  const randomFully = { saved: '--random-fully', listed: 'random-fully' }
  nat.add('KUBE-MARK-MASQ', { target: 'MARK', options: set })
  nat.add(
    'KUBE-POSTROUTING',
    { matches: [matchMark('0x4000/0x4000', '! ')], target: 'RETURN' },
    { target: 'MARK', options: clear },
    {
      matches: [comment('kubernetes service traffic requiring SNAT')],
      target: 'MASQUERADE',
      options: randomFully,
    },
  )
}

const chainNamesOf = ({ name, protocol }: ServicePortView) => {
  const hash = chainNameHash(`${name}${protocol}`, 16)
  return {
    cluster: `KUBE-SVC-${hash}`,
    local: `KUBE-SVL-${hash}`,
    outside: `KUBE-EXT-${hash}`,
    firewall: `KUBE-FW-${hash}`,
  }
}

const hasFirewall = ({ hasEndpoints, balancerIps, sourceRanges }: ServicePortView): boolean =>
  hasEndpoints && balancerIps.length > 0 && sourceRanges.length > 0

/**
 * Adds the rules that match a Service port's addresses and node port. They jump to the port's
 * chains, or drop or reject the packet if there is no usable endpoint.
 */
function addEntryRules(view: ServicePortView, { nat, filter }: ProxyTables): void {
  const { name, protocol, port, nodePort, hasEndpoints, cluster, local } = view
  const chains = chainNamesOf(view)
  const ruleFor = (destination: string, text: string, target: string): Rule => ({
    destination,
    protocol,
    matches: [comment(text), toPort(protocol, port)],
    target,
  })
  const drop = hasEndpoints
    ? { text: `${name} has no local endpoints`, target: 'DROP' }
    : { text: `${name} has no endpoints`, target: 'REJECT', options: rejectOptions }
  const dropRule = (destination: string): Rule => ({
    ...ruleFor(destination, drop.text, drop.target),
    ...(drop.options ? { options: drop.options } : {}),
  })
  const internalBackends = view.isInternalLocal ? local : cluster
  const externalBackends = view.isExternalLocal ? local : cluster
  if (internalBackends.length > 0) {
    const target = view.isInternalLocal ? chains.local : chains.cluster
    nat.add('KUBE-SERVICES', ruleFor(view.clusterIp, `${name} cluster IP`, target))
  } else filter.add('KUBE-SERVICES', dropRule(view.clusterIp))
  for (const ip of view.externalIps) {
    if (hasEndpoints) nat.add('KUBE-SERVICES', ruleFor(ip, `${name} external IP`, chains.outside))
    if (externalBackends.length === 0) filter.add('KUBE-EXTERNAL-SERVICES', dropRule(ip))
  }
  for (const ip of view.balancerIps) {
    const target = hasFirewall(view) ? chains.firewall : chains.outside
    if (hasEndpoints) nat.add('KUBE-SERVICES', ruleFor(ip, `${name} loadbalancer IP`, target))
    if (hasFirewall(view)) {
      const text = `${name} traffic not accepted by ${chains.firewall}`
      filter.add('KUBE-PROXY-FIREWALL', ruleFor(ip, text, 'DROP'))
    }
    if (externalBackends.length === 0) filter.add('KUBE-EXTERNAL-SERVICES', dropRule(ip))
  }
  if (nodePort === 0) return
  const nodePortMatch = toPort(protocol, nodePort)
  if (hasEndpoints) {
    const matches = [comment(name), nodePortMatch]
    nat.add('KUBE-NODEPORTS', { protocol, matches, target: chains.outside })
  }
  if (externalBackends.length > 0) return
  filter.add('KUBE-EXTERNAL-SERVICES', {
    protocol,
    matches: [comment(drop.text), matchLocalAddress('dst'), nodePortMatch],
    target: drop.target,
    ...(drop.options ? { options: drop.options } : {}),
  })
}

/**
 * Adds the chains of one Service port: `KUBE-SVC` and `KUBE-SVL` for the two traffic policies,
 * `KUBE-EXT` and `KUBE-FW` for external traffic, and one `KUBE-SEP` per endpoint.
 */
function addChains(view: ServicePortView, { nat, podRange }: ProxyTables): void {
  const { name, protocol, port, clusterIp, hasEndpoints, cluster, local } = view
  const chains = chainNamesOf(view)
  const mark = 'KUBE-MARK-MASQ'
  const internalBackends = view.isInternalLocal ? local : cluster
  if (internalBackends.length > 0) {
    nat.add(view.isInternalLocal ? chains.local : chains.cluster, {
      source: `! ${podRange}`,
      destination: clusterIp,
      protocol,
      target: mark,
      matches: [comment(`${name} cluster IP`), toPort(protocol, port)],
    })
  }
  if (view.isExposed && hasEndpoints) {
    const commentSuffix = `${name} external destinations`
    const withComment = (text: string, rule: Rule): Rule => ({
      ...rule,
      matches: [comment(`${text} ${commentSuffix}`), ...(rule.matches ?? [])],
    })
    const fromNode = { matches: [matchLocalAddress('src')] }
    if (!view.isExternalLocal) {
      nat.add(chains.outside, withComment('masquerade traffic for', { target: mark }))
    } else {
      nat.add(
        chains.outside,
        withComment('pod traffic for', { source: podRange, target: chains.cluster }),
        withComment('masquerade LOCAL traffic for', { ...fromNode, target: mark }),
        withComment('route LOCAL traffic for', { ...fromNode, target: chains.cluster }),
      )
    }
    const externalBackends = view.isExternalLocal ? local : cluster
    const target = view.isExternalLocal ? chains.local : chains.cluster
    if (externalBackends.length > 0) nat.add(chains.outside, { target })
  }
  if (hasFirewall(view)) addFirewall(view, nat)
  addLoadBalancingRules(view, nat, chains.cluster, cluster)
  addLoadBalancingRules(view, nat, chains.local, local)
  for (const backend of view.reachable) addEndpoint(view, nat, backend)
}

/**
 * Adds the `KUBE-FW` chain, which passes on traffic from `loadBalancerSourceRanges`. Other traffic
 * is dropped later, in the filter table.
 */
function addFirewall(view: ServicePortView, nat: TableBuilder): void {
  const { name, sourceRanges, allowsNode, balancerIps } = view
  const { firewall, outside } = chainNamesOf(view)
  const sources = [...sourceRanges, ...(allowsNode ? balancerIps : [])]
  const allowMatches = [comment(`${name} loadbalancer IP`)]
  nat.add(
    firewall,
    ...sources.map((source) => ({ source, matches: allowMatches, target: outside })),
  )
  const dropComment = `other traffic to ${name} will be dropped by KUBE-PROXY-FIREWALL`
  nat.add(firewall, { matches: [comment(dropComment)] })
}

const endpointChain = ({ name, protocol }: ServicePortView, backend: ServiceBackend): string =>
  `KUBE-SEP-${chainNameHash(`${name}${protocol}${serverAddress(backend)}`, 16)}`

/**
 * Adds the rules that pick an endpoint: by session affinity first, and otherwise at random with
 * equal probability. Mirrors `writeServiceToEndpointRules`.
 */
function addLoadBalancingRules(
  view: ServicePortView,
  nat: TableBuilder,
  chain: string,
  backends: readonly ServiceBackend[],
): void {
  const { name, affinitySeconds } = view
  const endpoints = backends.map((backend) => ({
    target: endpointChain(view, backend),
    said: comment(`${name} -> ${serverAddress(backend)}`),
  }))
  if (affinitySeconds > 0) {
    const affinityRules = endpoints.map(({ target, said: commentMatch }): Rule => {
      const recent: RuleMatch = {
        saved: `-m recent --rcheck --seconds ${affinitySeconds} --reap --name ${target} --mask 255.255.255.255 --rsource`,
        listed: `recent: CHECK seconds: ${affinitySeconds} reap name: ${target} side: source mask: 255.255.255.255`,
      }
      return { matches: [commentMatch, recent], target }
    })
    nat.add(chain, ...affinityRules)
  }
  const randomRules = endpoints.map(({ target, said: commentMatch }, index): Rule => {
    const remaining = endpoints.length - index
    return { matches: [commentMatch, ...(remaining > 1 ? [oneIn(remaining)] : [])], target }
  })
  if (randomRules.length > 0) nat.add(chain, ...randomRules)
}

function addEndpoint(view: ServicePortView, nat: TableBuilder, backend: ServiceBackend): void {
  const { name, protocol, affinitySeconds } = view
  const chain = endpointChain(view, backend)
  const destination = serverAddress(backend)
  const recordClient: RuleMatch = {
    saved: `-m recent --set --name ${chain} --mask 255.255.255.255 --rsource`,
    listed: `recent: SET name: ${chain} side: source mask: 255.255.255.255`,
  }
  nat.add(
    chain,
    { source: backend.ip, matches: [comment(name)], target: 'KUBE-MARK-MASQ' },
    {
      protocol,
      matches: [
        comment(name),
        ...(affinitySeconds > 0 ? [recordClient] : []),
        { saved: `-m ${protocol}`, listed: protocol },
      ],
      target: 'DNAT',
      options: { saved: `--to-destination ${destination}`, listed: `to:${destination}` },
    },
  )
}
