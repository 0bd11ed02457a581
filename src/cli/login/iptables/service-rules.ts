// Generates, for display only, the rules of kube-proxy's iptables mode. Mirrors `syncProxyRules` in
// pkg/proxy/iptables.
import type { Backend } from '../../../node/network/endpoints'
import { serverAddress } from '../../../node/network/virtual-servers'
import { hashOf } from '../proxy/hashed-name'
import type { ServicePortView } from '../proxy/service-ports'
import {
  type Chains,
  comment,
  inState,
  type Match,
  marked,
  ofType,
  oneIn,
  type Rule,
  toPort,
} from './table'

export interface Written {
  readonly nat: Chains
  readonly filter: Chains
  /** The cluster's pod CIDR. */
  readonly podRange: string
}

const portals = 'kubernetes service portals'
const forwarding = 'kubernetes forwarding rules'
export const refused = {
  saved: '--reject-with icmp-port-unreachable',
  listed: 'reject-with icmp-port-unreachable',
}

/** Writes all the chains and rules that kube-proxy installs in iptables mode. */
export function writeServices(ports: readonly ServicePortView[], to: Written): void {
  const { nat, filter } = to
  nat.flush('KUBE-SERVICES', 'KUBE-NODEPORTS', 'KUBE-POSTROUTING', 'KUBE-MARK-MASQ')
  filter.flush('KUBE-SERVICES', 'KUBE-EXTERNAL-SERVICES', 'KUBE-FORWARD', 'KUBE-NODEPORTS')
  filter.flush('KUBE-PROXY-FIREWALL')
  for (const table of [nat, filter]) table.flush('KUBE-PROXY-CANARY')
  addFrame(filter)
  addMasquerade(nat)
  for (const port of ports) {
    addEntries(port, to)
    addChains(port, to)
  }
  nat.add('KUBE-SERVICES', {
    matches: [
      comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain'),
      ofType('dst'),
    ],
    target: 'KUBE-NODEPORTS',
  })
}

/**
 * Adds the jumps from the built-in filter chains to kube-proxy's chains, which drop or reject
 * traffic that has no endpoints or comes from a disallowed source.
 */
function addFrame(filter: Chains): void {
  const jump = (text: string, target: string, ...first: readonly Match[]): Rule => ({
    matches: [...first, comment(text)],
    target,
  })
  const isNew = inState('NEW')
  const guard = jump('kubernetes load balancer firewall', 'KUBE-PROXY-FIREWALL', isNew)
  const services = jump(portals, 'KUBE-SERVICES', isNew)
  const visible = 'kubernetes externally-visible service portals'
  const external = jump(visible, 'KUBE-EXTERNAL-SERVICES', isNew)
  const health = jump('kubernetes health check service ports', 'KUBE-NODEPORTS')
  filter.ensure('INPUT', guard, health, external)
  filter.ensure('FORWARD', guard, jump(forwarding, 'KUBE-FORWARD'), services, external)
  filter.ensure('OUTPUT', guard, services)
  filter.add('KUBE-FORWARD', { matches: [inState('INVALID')], target: 'DROP' })
  addForwarding(filter)
}

/**
 * Adds the `KUBE-FORWARD` rules that accept traffic marked for masquerading and established
 * connections, regardless of the `FORWARD` policy.
 */
export function addForwarding(filter: Chains): void {
  const known = [comment('kubernetes forwarding conntrack rule'), inState('RELATED,ESTABLISHED')]
  filter.add(
    'KUBE-FORWARD',
    { matches: [comment(forwarding), marked('0x4000/0x4000')], target: 'ACCEPT' },
    { matches: known, target: 'ACCEPT' },
  )
}

/**
 * Adds the nat rules that the iptables and IPVS modes share: the jumps to `KUBE-SERVICES` and
 * `KUBE-POSTROUTING`, and the masquerade chains.
 */
export function addMasquerade(nat: Chains): void {
  const toServices: Rule = { matches: [comment(portals)], target: 'KUBE-SERVICES' }
  nat.ensure('PREROUTING', toServices)
  nat.ensure('OUTPUT', toServices)
  const after = [comment('kubernetes postrouting rules')]
  nat.ensure('POSTROUTING', { matches: after, target: 'KUBE-POSTROUTING' })
  const set = { saved: '--set-xmark 0x4000/0x4000', listed: 'MARK or 0x4000' }
  const clear = { saved: '--set-xmark 0x4000/0x0', listed: 'MARK xor 0x4000' }
  const randomly = { saved: '--random-fully', listed: 'random-fully' }
  nat.add('KUBE-MARK-MASQ', { target: 'MARK', options: set })
  nat.add(
    'KUBE-POSTROUTING',
    { matches: [marked('0x4000/0x4000', '! ')], target: 'RETURN' },
    { target: 'MARK', options: clear },
    {
      matches: [comment('kubernetes service traffic requiring SNAT')],
      target: 'MASQUERADE',
      options: randomly,
    },
  )
}

const chainsOf = ({ name, protocol }: ServicePortView) => {
  const hash = hashOf(`${name}${protocol}`, 16)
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
function addEntries(view: ServicePortView, { nat, filter }: Written): void {
  const { name, protocol, port, nodePort, hasEndpoints, cluster, local } = view
  const chains = chainsOf(view)
  const to = (destination: string, text: string, target: string): Rule => ({
    destination,
    protocol,
    matches: [comment(text), toPort(protocol, port)],
    target,
  })
  const drop = hasEndpoints
    ? { text: `${name} has no local endpoints`, target: 'DROP' }
    : { text: `${name} has no endpoints`, target: 'REJECT', options: refused }
  const dropped = (destination: string): Rule => ({
    ...to(destination, drop.text, drop.target),
    ...(drop.options ? { options: drop.options } : {}),
  })
  const inside = view.isInsideLocal ? local : cluster
  const outside = view.isOutsideLocal ? local : cluster
  if (inside.length > 0) {
    const target = view.isInsideLocal ? chains.local : chains.cluster
    nat.add('KUBE-SERVICES', to(view.clusterIp, `${name} cluster IP`, target))
  } else filter.add('KUBE-SERVICES', dropped(view.clusterIp))
  for (const ip of view.externalIps) {
    if (hasEndpoints) nat.add('KUBE-SERVICES', to(ip, `${name} external IP`, chains.outside))
    if (outside.length === 0) filter.add('KUBE-EXTERNAL-SERVICES', dropped(ip))
  }
  for (const ip of view.balancerIps) {
    const target = hasFirewall(view) ? chains.firewall : chains.outside
    if (hasEndpoints) nat.add('KUBE-SERVICES', to(ip, `${name} loadbalancer IP`, target))
    if (hasFirewall(view)) {
      const text = `${name} traffic not accepted by ${chains.firewall}`
      filter.add('KUBE-PROXY-FIREWALL', to(ip, text, 'DROP'))
    }
    if (outside.length === 0) filter.add('KUBE-EXTERNAL-SERVICES', dropped(ip))
  }
  if (nodePort === 0) return
  const atNode = toPort(protocol, nodePort)
  if (hasEndpoints) {
    const matches = [comment(name), atNode]
    nat.add('KUBE-NODEPORTS', { protocol, matches, target: chains.outside })
  }
  if (outside.length > 0) return
  filter.add('KUBE-EXTERNAL-SERVICES', {
    protocol,
    matches: [comment(drop.text), ofType('dst'), atNode],
    target: drop.target,
    ...(drop.options ? { options: drop.options } : {}),
  })
}

/**
 * Adds the chains of one Service port: `KUBE-SVC` and `KUBE-SVL` for the two traffic policies,
 * `KUBE-EXT` and `KUBE-FW` for external traffic, and one `KUBE-SEP` per endpoint.
 */
function addChains(view: ServicePortView, { nat, podRange }: Written): void {
  const { name, protocol, port, clusterIp, hasEndpoints, cluster, local } = view
  const chains = chainsOf(view)
  const mark = 'KUBE-MARK-MASQ'
  const inside = view.isInsideLocal ? local : cluster
  if (inside.length > 0) {
    nat.add(view.isInsideLocal ? chains.local : chains.cluster, {
      source: `! ${podRange}`,
      destination: clusterIp,
      protocol,
      target: mark,
      matches: [comment(`${name} cluster IP`), toPort(protocol, port)],
    })
  }
  if (view.isExposed && hasEndpoints) {
    const end = `${name} external destinations`
    const said = (text: string, rule: Rule): Rule => ({
      ...rule,
      matches: [comment(`${text} ${end}`), ...(rule.matches ?? [])],
    })
    const fromNode = { matches: [ofType('src')] }
    if (!view.isOutsideLocal) {
      nat.add(chains.outside, said('masquerade traffic for', { target: mark }))
    } else {
      nat.add(
        chains.outside,
        said('pod traffic for', { source: podRange, target: chains.cluster }),
        said('masquerade LOCAL traffic for', { ...fromNode, target: mark }),
        said('route LOCAL traffic for', { ...fromNode, target: chains.cluster }),
      )
    }
    const outside = view.isOutsideLocal ? local : cluster
    const target = view.isOutsideLocal ? chains.local : chains.cluster
    if (outside.length > 0) nat.add(chains.outside, { target })
  }
  if (hasFirewall(view)) addFirewall(view, nat)
  addShares(view, nat, chains.cluster, cluster)
  addShares(view, nat, chains.local, local)
  for (const backend of view.reachable) addEndpoint(view, nat, backend)
}

/**
 * Adds the `KUBE-FW` chain, which passes on traffic from `loadBalancerSourceRanges`. Other traffic
 * is dropped later, in the filter table.
 */
function addFirewall(view: ServicePortView, nat: Chains): void {
  const { name, sourceRanges, allowsNode, balancerIps } = view
  const { firewall, outside } = chainsOf(view)
  const sources = [...sourceRanges, ...(allowsNode ? balancerIps : [])]
  const said = [comment(`${name} loadbalancer IP`)]
  nat.add(firewall, ...sources.map((source) => ({ source, matches: said, target: outside })))
  const rest = `other traffic to ${name} will be dropped by KUBE-PROXY-FIREWALL`
  nat.add(firewall, { matches: [comment(rest)] })
}

const endpointChain = ({ name, protocol }: ServicePortView, backend: Backend): string =>
  `KUBE-SEP-${hashOf(`${name}${protocol}${serverAddress(backend)}`, 16)}`

/**
 * Adds the rules that pick an endpoint: by session affinity first, and otherwise at random with
 * equal probability. Mirrors `writeServiceToEndpointRules`.
 */
function addShares(
  view: ServicePortView,
  nat: Chains,
  chain: string,
  backends: readonly Backend[],
): void {
  const { name, affinitySeconds: time } = view
  const each = backends.map((backend) => ({
    target: endpointChain(view, backend),
    said: comment(`${name} -> ${serverAddress(backend)}`),
  }))
  if (time > 0) {
    const kept = each.map(({ target, said }): Rule => {
      const recent: Match = {
        saved: `-m recent --rcheck --seconds ${time} --reap --name ${target} --mask 255.255.255.255 --rsource`,
        listed: `recent: CHECK seconds: ${time} reap name: ${target} side: source mask: 255.255.255.255`,
      }
      return { matches: [said, recent], target }
    })
    nat.add(chain, ...kept)
  }
  const shares = each.map(({ target, said }, index): Rule => {
    const left = each.length - index
    return { matches: [said, ...(left > 1 ? [oneIn(left)] : [])], target }
  })
  if (shares.length > 0) nat.add(chain, ...shares)
}

function addEndpoint(view: ServicePortView, nat: Chains, backend: Backend): void {
  const { name, protocol, affinitySeconds } = view
  const chain = endpointChain(view, backend)
  const to = serverAddress(backend)
  const remember: Match = {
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
        ...(affinitySeconds > 0 ? [remember] : []),
        { saved: `-m ${protocol}`, listed: protocol },
      ],
      target: 'DNAT',
      options: { saved: `--to-destination ${to}`, listed: `to:${to}` },
    },
  )
}
