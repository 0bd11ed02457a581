// Generates, for display only, the iptables rules of kube-proxy's IPVS mode. Mirrors
// `writeIptablesRules` in pkg/proxy/ipvs.
import type { IpSet } from '../ipvs/ip-sets'
import { addForwarding, addMasquerade, refused, type Written } from './service-rules'
import { type Chains, comment, inState, type Match, ofType, type Rule } from './table'

const inSet = (name: string, sides: string): Match => ({
  saved: `-m set --match-set ${name} ${sides}`,
  listed: `match-set ${name} ${sides}`,
})

/**
 * Writes the iptables rules that kube-proxy installs in IPVS mode. There are few, because they
 * match ipsets instead of single Services.
 */
export function writeVirtual(sets: readonly IpSet[], { nat, filter, podRange }: Written): void {
  nat.flush('KUBE-SERVICES', 'KUBE-POSTROUTING', 'KUBE-NODE-PORT', 'KUBE-LOAD-BALANCER')
  nat.flush('KUBE-MARK-MASQ')
  filter.flush('KUBE-FORWARD', 'KUBE-NODE-PORT', 'KUBE-PROXY-FIREWALL', 'KUBE-IPVS-FILTER')
  filter.flush('KUBE-SOURCE-RANGES-FIREWALL', 'KUBE-IPVS-OUT-FILTER')
  const found = (name: string) => {
    const set = sets.find((one) => one.name === `KUBE-${name}`)
    return set && set.members.length > 0 ? set : undefined
  }
  /** Returns the rule with a match on the named ipset, or no rule if the set is empty. */
  const ask = (name: string, sides: string, rule: Rule): readonly Rule[] => {
    const set = found(name)
    if (!set) return []
    return [
      { ...rule, matches: [comment(set.comment), inSet(set.name, sides), ...(rule.matches ?? [])] },
    ]
  }
  const both = 'dst,dst'
  const mark = { target: 'KUBE-MARK-MASQ' }
  const back = { target: 'RETURN' }
  nat.add('KUBE-SERVICES', { source: '127.0.0.0/8', ...back })
  nat.add('KUBE-POSTROUTING', ...ask('LOOP-BACK', 'dst,dst,src', { target: 'MASQUERADE' }))
  nat.add(
    'KUBE-SERVICES',
    ...ask('LOAD-BALANCER', both, { target: 'KUBE-LOAD-BALANCER' }),
    ...ask('CLUSTER-IP', both, { source: `! ${podRange}`, ...mark }),
    ...ask('EXTERNAL-IP', both, mark),
    ...[...ask('EXTERNAL-IP', both, {}), ...ask('EXTERNAL-IP-LOCAL', both, {})].flatMap(
      fromOutside,
    ),
    { matches: [ofType('dst')], target: 'KUBE-NODE-PORT' },
  )
  for (const name of ['CLUSTER-IP', 'LOAD-BALANCER']) {
    const set = found(name)
    if (set) nat.add('KUBE-SERVICES', { matches: [inSet(set.name, both)], target: 'ACCEPT' })
  }
  nat.add('KUBE-LOAD-BALANCER', ...ask('LOAD-BALANCER-LOCAL', both, back), mark)
  for (const protocol of ['tcp', 'udp']) {
    const big = protocol.toUpperCase()
    nat.add('KUBE-NODE-PORT', ...ask(`NODE-PORT-LOCAL-${big}`, 'dst', { protocol, ...back }))
    nat.add('KUBE-NODE-PORT', ...ask(`NODE-PORT-${big}`, 'dst', { protocol, ...mark }))
  }
  const protocol = 'sctp'
  nat.add('KUBE-NODE-PORT', ...ask('NODE-PORT-LOCAL-SCTP-HASH', both, { protocol, ...back }))
  nat.add('KUBE-NODE-PORT', ...ask('NODE-PORT-SCTP-HASH', both, { protocol, ...mark }))
  addMasquerade(nat)
  addFrame(filter)
  const firewall = 'KUBE-SOURCE-RANGES-FIREWALL'
  filter.add('KUBE-PROXY-FIREWALL', ...ask('LOAD-BALANCER-FW', both, { target: firewall }))
  filter.add(
    firewall,
    ...ask('LOAD-BALANCER-SOURCE-CIDR', 'dst,dst,src', back),
    ...ask('LOAD-BALANCER-SOURCE-IP', 'dst,dst,src', back),
    { target: 'DROP' },
  )
  addForwarding(filter)
  const health = 'KUBE-HEALTH-CHECK-NODE-PORT'
  filter.add('KUBE-NODE-PORT', {
    matches: [comment('Kubernetes health check node port'), inSet(health, 'dst')],
    target: 'ACCEPT',
  })
  const served = ['LOAD-BALANCER', 'CLUSTER-IP', 'EXTERNAL-IP', 'EXTERNAL-IP-LOCAL']
  filter.add(
    'KUBE-IPVS-FILTER',
    ...served.map((name) => ({ matches: [inSet(`KUBE-${name}`, both)], ...back })),
    { matches: [inSet(health, 'dst')], ...back },
    {
      matches: [inState('NEW'), inSet('KUBE-IPVS-IPS', 'dst')],
      target: 'REJECT',
      options: refused,
    },
  )
}

/**
 * Expands a rule for external IPs into two `ACCEPT` rules: one for packets from other machines, and
 * one for packets to an address of this machine.
 */
function fromOutside(rule: Rule): readonly Rule[] {
  const { matches = [] } = rule
  const far: Match = {
    saved: '-m physdev ! --physdev-is-in -m addrtype ! --src-type LOCAL',
    listed: 'PHYSDEV match ! --physdev-is-in ADDRTYPE match src-type !LOCAL',
  }
  return [
    { ...rule, matches: [...matches, far], target: 'ACCEPT' },
    { ...rule, matches: [...matches, ofType('dst')], target: 'ACCEPT' },
  ]
}

function addFrame(filter: Chains): void {
  const jump = (text: string, target: string): Rule => ({ matches: [comment(text)], target })
  const firewall = jump('kube-proxy firewall rules', 'KUBE-PROXY-FIREWALL')
  const access = 'kubernetes ipvs access filter'
  filter.ensure('FORWARD', firewall, jump('kubernetes forwarding rules', 'KUBE-FORWARD'))
  filter.ensure(
    'INPUT',
    jump(access, 'KUBE-IPVS-FILTER'),
    firewall,
    jump('kubernetes health check rules', 'KUBE-NODE-PORT'),
  )
  filter.ensure('OUTPUT', jump(access, 'KUBE-IPVS-OUT-FILTER'))
}
