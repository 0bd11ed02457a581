// Answers a check's `connection` and `connectsLike` with the nodes' evaluator of NetworkPolicies.
import type { CostMeter } from '../../api/cel/meter'
import { fail } from '../../api/cel/values'
import type { ContainerPort } from '../../api/generated/core-v1'
import type { NetworkPolicy } from '../../api/generated/networking-v1'
import {
  type Labels,
  matchesLabels,
  type Requirements,
  selectorMatches,
} from '../../api/machinery/selectors'
import { addressAt, isInRange, parseRange } from '../../api/networking/address-range'
import {
  type CompiledPolicy,
  type Direction,
  evaluatePolicies,
  type PodIdentity,
  type PolicyPort,
  policyOf,
} from '../../api/networking/network-policies'
import { containersOf } from '../../api/workloads/pod-containers'
import { parsePeer, parsePort } from '../../lab/lesson-checks/queries'
import { portMax } from '../../std/ports'
import { objectsOf } from './get-objects'
import type { ListKeys } from './stored-resources'
import { findWorkloads } from './workloads'

interface ConnectionRequest {
  readonly from: string
  readonly to: string
  /** Undefined for all ports and protocols. */
  readonly port: string | undefined
  readonly podCidr: string
}

interface End {
  /** Undefined outside the pod network. */
  readonly pod?: PodIdentity
  readonly addresses: readonly string[]
  readonly ports?: readonly ContainerPort[]
}

type Rules = NonNullable<CompiledPolicy[Direction]>

/** Evaluates every pair of present and future pods, at every address that they may get. */
export function evaluateConnection(
  request: ConnectionRequest,
  list: ListKeys,
  meter: CostMeter,
): 'allowed' | 'denied' | 'mixed' {
  const policies = objectsOf<NetworkPolicy>('networkpolicies -A', list).map(policyOf)
  const rules = policies.flatMap(({ ingress = [], egress = [] }) => [...ingress, ...egress])
  const labels = namespaceLabels(list)
  const labelsOf = (name: string) => labels.get(name) ?? { 'kubernetes.io/metadata.name': name }
  const addresses = sampleAddresses(request.podCidr, rules)
  const size = policies.length + rules.flatMap(({ peers, ports }) => [peers, ports].flat()).length
  const verdicts = (
    direction: Direction,
    [{ pod: subject }, peer]: [End, End],
    destination: PolicyPort,
  ) => {
    meter.charge(1 + peer.addresses.length * size)
    if (!subject) return [true]
    const own = policies.filter(({ namespace }) => namespace === subject.namespace)
    return peer.addresses.map((ip) => {
      const connection = { subject, peer: { ip, pod: peer.pod }, destination }
      const verdict = evaluatePolicies(own, direction, connection, labelsOf)
      return !verdict || verdict.allowedBy !== undefined
    })
  }
  const sources = endsOf(request.from, addresses, list)
  const cases = endsOf(request.to, addresses, list).flatMap((to) =>
    samplePorts(request.port, to, rules).flatMap((port) =>
      sources.map((from) => [
        verdicts('egress', [from, to], port),
        verdicts('ingress', [to, from], port),
      ]),
    ),
  )
  if (cases.every((sides) => sides.some((side) => !side.includes(true)))) return 'denied'
  return cases.flat(2).includes(false) ? 'mixed' : 'allowed'
}

/**
 * Whether a namespace's policies allow the same connections as those with `specs` would. Tries the
 * present workloads, pods with their labels elsewhere, strangers, and addresses outside the cluster.
 */
export function connectsLike(
  model: { namespace: string; specs: readonly NetworkPolicy['spec'][]; podCidr: string },
  list: ListKeys,
  meter: CostMeter,
): boolean {
  const { namespace, specs, podCidr } = model
  const wanted = specs.map((spec) => policyOf({ metadata: { namespace }, spec } as NetworkPolicy))
  const actual = objectsOf<NetworkPolicy>(`networkpolicies -n ${namespace}`, list).map(policyOf)
  const rules = [...wanted, ...actual].flatMap(({ ingress = [], egress = [] }) => [
    ...ingress,
    ...egress,
  ])
  const named = rules.flatMap(({ peers = [] }) => peers)
  const running = endsOf('pods -A', [''], list)
  const podLabels = withStrangers(
    running.map(({ pod }) => pod?.labels ?? {}),
    [...wanted, ...actual].map((one) => one.podSelector).concat(named.map(({ pods = [] }) => pods)),
  )
  const namespaces = withStrangers(
    [...namespaceLabels(list).values()],
    named.map(({ namespaces = [] }) => namespaces),
  )
  const byName = new Map(
    namespaces.map((labels, at) => [labels['kubernetes.io/metadata.name'] ?? `#${at}`, labels]),
  )
  const podsIn = (namespace: string) => podLabels.map((labels) => ({ namespace, name: '', labels }))
  const peers = [
    ...sampleAddresses('0.0.0.0/0', rules).map((ip) => ({ ip })),
    ...[...byName.keys()].flatMap(podsIn).map((pod) => ({ ip: podCidr.split('/')[0]!, pod })),
  ]
  const portNames = rules.flatMap(({ ports = [] }) => ports).map(({ port }) => port)
  const ports = running
    .flatMap(({ ports = [] }) => ports)
    .filter(({ name }) => name && portNames.includes(name))
  const destinations = samplePorts(undefined, { addresses: [], ports }, rules)
  // Pods that the same policies select get the same verdicts.
  const subjects = distinct(podsIn(namespace), ({ labels }) =>
    [...wanted, ...actual].map(({ podSelector }) => matchesLabels(podSelector, labels)),
  )
  meter.charge(subjects.length * peers.length * destinations.length)
  const agreeOn = (connection: Parameters<typeof evaluatePolicies>[2]) =>
    (['ingress', 'egress'] as const).every((direction) => {
      const [a, b] = [wanted, actual].map((policies) =>
        evaluatePolicies(policies, direction, connection, (name) => byName.get(name) ?? {}),
      )
      return (!a || !!a.allowedBy) === (!b || !!b.allowedBy)
    })
  return subjects.every((subject) =>
    peers.every((peer) =>
      destinations.every((destination) => agreeOn({ subject, peer, destination })),
    ),
  )
}

/** Adds an empty set of labels, and one for each value of a selector that no present set has. */
function withStrangers(present: readonly Labels[], selectors: readonly Requirements[]): Labels[] {
  const named = selectors.flatMap((terms) => {
    const first = Object.fromEntries(terms.map(({ key, values }) => [key, values[0] ?? '']))
    return terms.flatMap(({ key, values }) => [
      first,
      ...values.map((one) => ({ ...first, [key]: one })),
    ])
  })
  const isAbsent = (labels: Labels) =>
    !present.some((one) => selectorMatches({ matchLabels: labels }, one))
  return distinct([...present, {}, ...named.filter(isAbsent)])
}

const distinct = <T>(items: readonly T[], keyOf = (item: T): unknown => item): T[] => [
  ...new Map(items.map((item) => [JSON.stringify(keyOf(item)), item])).values(),
]

const namespaceLabels = (list: ListKeys) =>
  new Map(objectsOf('ns', list).map(({ metadata }) => [metadata.name, metadata.labels ?? {}]))

/** Returns the distinct ends that an argument stands for. */
function endsOf(text: string, addresses: readonly string[], list: ListKeys): readonly End[] {
  const peer = parsePeer(text)
  if ('address' in peer) return [{ addresses: [peer.address] }]
  if (!('selections' in peer)) return [{ pod: { ...peer, name: '' }, addresses }]
  const ends = findWorkloads(peer, list).flatMap(({ namespace, template, pods }) =>
    [template, ...pods].map(({ metadata, spec }): End => {
      if (spec.hostNetwork) return { addresses: pods.flatMap(({ status }) => status?.hostIP ?? []) }
      const ports = containersOf(spec).flatMap((container) => container.ports ?? [])
      return { pod: { namespace, name: '', labels: metadata?.labels ?? {} }, addresses, ports }
    }),
  )
  if (ends.every((end) => end.addresses.length === 0)) fail(`"${text}" has no pod with an address`)
  return distinct(ends)
}

/** Returns one address from each part into which the rules' IP blocks divide the pod network. */
function sampleAddresses(podCidr: string, rules: Rules): readonly string[] {
  const network = parseRange(podCidr)!
  const edges = rules
    .flatMap(({ peers = [] }) => peers)
    .flatMap(({ block }) => (block ? [block.range, ...block.except] : []))
    .flatMap((range) => [addressAt(range, 0), addressAt(range, Number(range.size))])
  return [...new Set([addressAt(network, 0), ...edges])].filter((ip) => isInRange(network, ip))
}

/** Returns the given port, or else one from each range that the rules can distinguish. */
function samplePorts(text: string | undefined, { ports = [] }: End, rules: Rules): PolicyPort[] {
  const resolveNamedPort = (name: string, protocol: string) =>
    ports.find((port) => port.name === name && port.protocol === protocol)?.containerPort
  if (text !== undefined) return [{ ...parsePort(text), resolveNamedPort }]
  const edges = rules
    .flatMap((rule) => rule.ports ?? [])
    .flatMap(({ port, endPort }) => [port, endPort])
    .concat(ports.map(({ containerPort }) => containerPort))
    .flatMap((port) => (typeof port === 'number' ? [port, Math.min(port + 1, portMax)] : []))
  return [...new Set([1, ...edges])].flatMap((port) =>
    ['TCP', 'UDP', 'SCTP'].map((protocol) => ({ port, protocol, resolveNamedPort })),
  )
}
