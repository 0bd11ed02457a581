// Generates, for display only, the iptables rules of kube-proxy's IPVS mode. Mirrors
// `writeIptablesRules` in pkg/proxy/ipvs.
import type { IpSet } from '../ipvs/ip-sets'
import { addForwarding, addMasquerade, type ProxyTables, rejectOptions } from './service-rules'
import {
  comment,
  inState,
  matchLocalAddress,
  type Rule,
  type RuleMatch,
  type TableBuilder,
} from './table'

const inSet = (name: string, directions: string): RuleMatch => ({
  saved: `-m set --match-set ${name} ${directions}`,
  listed: `match-set ${name} ${directions}`,
})

/**
 * Writes the iptables rules that kube-proxy installs in IPVS mode. There are few, because they
 * match ipsets instead of single Services.
 */
export function writeIpvsModeRules(
  sets: readonly IpSet[],
  { nat, filter, podRange }: ProxyTables,
): void {
  nat.flush('KUBE-SERVICES', 'KUBE-POSTROUTING', 'KUBE-NODE-PORT', 'KUBE-LOAD-BALANCER')
  nat.flush('KUBE-MARK-MASQ')
  filter.flush('KUBE-FORWARD', 'KUBE-NODE-PORT', 'KUBE-PROXY-FIREWALL', 'KUBE-IPVS-FILTER')
  filter.flush('KUBE-SOURCE-RANGES-FIREWALL', 'KUBE-IPVS-OUT-FILTER')
  const nonEmptySet = (name: string) => {
    const set = sets.find((ipSet) => ipSet.name === `KUBE-${name}`)
    return set && set.members.length > 0 ? set : undefined
  }
  /** Returns the rule with a match on the named ipset, or no rule if the set is empty. */
  const ruleForSet = (name: string, directions: string, rule: Rule): readonly Rule[] => {
    const set = nonEmptySet(name)
    if (!set) return []
    return [
      {
        ...rule,
        matches: [comment(set.comment), inSet(set.name, directions), ...(rule.matches ?? [])],
      },
    ]
  }
  const dstIpAndPort = 'dst,dst'
  const mark = { target: 'KUBE-MARK-MASQ' }
  const returnTarget = { target: 'RETURN' }
  nat.add('KUBE-SERVICES', { source: '127.0.0.0/8', ...returnTarget })
  nat.add('KUBE-POSTROUTING', ...ruleForSet('LOOP-BACK', 'dst,dst,src', { target: 'MASQUERADE' }))
  nat.add(
    'KUBE-SERVICES',
    ...ruleForSet('LOAD-BALANCER', dstIpAndPort, { target: 'KUBE-LOAD-BALANCER' }),
    ...ruleForSet('CLUSTER-IP', dstIpAndPort, { source: `! ${podRange}`, ...mark }),
    ...ruleForSet('EXTERNAL-IP', dstIpAndPort, mark),
    ...[
      ...ruleForSet('EXTERNAL-IP', dstIpAndPort, {}),
      ...ruleForSet('EXTERNAL-IP-LOCAL', dstIpAndPort, {}),
    ].flatMap(acceptExternalIp),
    { matches: [matchLocalAddress('dst')], target: 'KUBE-NODE-PORT' },
  )
  for (const name of ['CLUSTER-IP', 'LOAD-BALANCER']) {
    const set = nonEmptySet(name)
    if (set)
      nat.add('KUBE-SERVICES', { matches: [inSet(set.name, dstIpAndPort)], target: 'ACCEPT' })
  }
  nat.add(
    'KUBE-LOAD-BALANCER',
    ...ruleForSet('LOAD-BALANCER-LOCAL', dstIpAndPort, returnTarget),
    mark,
  )
  for (const protocol of ['tcp', 'udp']) {
    const upperProtocol = protocol.toUpperCase()
    nat.add(
      'KUBE-NODE-PORT',
      ...ruleForSet(`NODE-PORT-LOCAL-${upperProtocol}`, 'dst', { protocol, ...returnTarget }),
    )
    nat.add(
      'KUBE-NODE-PORT',
      ...ruleForSet(`NODE-PORT-${upperProtocol}`, 'dst', { protocol, ...mark }),
    )
  }
  const protocol = 'sctp'
  nat.add(
    'KUBE-NODE-PORT',
    ...ruleForSet('NODE-PORT-LOCAL-SCTP-HASH', dstIpAndPort, { protocol, ...returnTarget }),
  )
  nat.add(
    'KUBE-NODE-PORT',
    ...ruleForSet('NODE-PORT-SCTP-HASH', dstIpAndPort, { protocol, ...mark }),
  )
  addMasquerade(nat)
  addFilterJumps(filter)
  const firewall = 'KUBE-SOURCE-RANGES-FIREWALL'
  filter.add(
    'KUBE-PROXY-FIREWALL',
    ...ruleForSet('LOAD-BALANCER-FW', dstIpAndPort, { target: firewall }),
  )
  filter.add(
    firewall,
    ...ruleForSet('LOAD-BALANCER-SOURCE-CIDR', 'dst,dst,src', returnTarget),
    ...ruleForSet('LOAD-BALANCER-SOURCE-IP', 'dst,dst,src', returnTarget),
    { target: 'DROP' },
  )
  addForwarding(filter)
  const healthCheckSet = 'KUBE-HEALTH-CHECK-NODE-PORT'
  filter.add('KUBE-NODE-PORT', {
    matches: [comment('Kubernetes health check node port'), inSet(healthCheckSet, 'dst')],
    target: 'ACCEPT',
  })
  const serviceSets = ['LOAD-BALANCER', 'CLUSTER-IP', 'EXTERNAL-IP', 'EXTERNAL-IP-LOCAL']
  filter.add(
    'KUBE-IPVS-FILTER',
    ...serviceSets.map((name) => ({
      matches: [inSet(`KUBE-${name}`, dstIpAndPort)],
      ...returnTarget,
    })),
    { matches: [inSet(healthCheckSet, 'dst')], ...returnTarget },
    {
      matches: [inState('NEW'), inSet('KUBE-IPVS-IPS', 'dst')],
      target: 'REJECT',
      options: rejectOptions,
    },
  )
}

/**
 * Expands a rule for external IPs into two `ACCEPT` rules: one for packets from other machines, and
 * one for packets to an address of this machine.
 */
function acceptExternalIp(rule: Rule): readonly Rule[] {
  const { matches = [] } = rule
  const fromOtherMachine: RuleMatch = {
    saved: '-m physdev ! --physdev-is-in -m addrtype ! --src-type LOCAL',
    listed: 'PHYSDEV match ! --physdev-is-in ADDRTYPE match src-type !LOCAL',
  }
  return [
    { ...rule, matches: [...matches, fromOtherMachine], target: 'ACCEPT' },
    { ...rule, matches: [...matches, matchLocalAddress('dst')], target: 'ACCEPT' },
  ]
}

function addFilterJumps(filter: TableBuilder): void {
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
