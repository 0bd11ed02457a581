// Answers a check's `connection` with the evaluator that the nodes use for NetworkPolicies.
import type { Meter } from '../../api/cel/meter'
import { fail } from '../../api/cel/values'
import type { ContainerPort } from '../../api/generated/core-v1'
import type { NetworkPolicy } from '../../api/generated/networking-v1'
import { addressAt, isInRange, parseRange } from '../../api/machinery/address-range'
import { containersOf } from '../../api/machinery/pod-containers'
import { parsePeer, parsePort } from '../../lab/lesson-checks/queries'
import {
  type Direction,
  evaluatePolicies,
  type PodIdentity,
  type Policy,
  type PolicyPort,
  policyOf,
} from '../../node/network/policies'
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

type Rules = NonNullable<Policy[Direction]>

/** Evaluates every pair of present and future pods, at every address that they may get. */
export function evaluateConnection(
  request: ConnectionRequest,
  list: ListKeys,
  meter: Meter,
): 'allowed' | 'denied' | 'mixed' {
  const policies = objectsOf<NetworkPolicy>('networkpolicies -A', list).map(policyOf)
  const rules = policies.flatMap(({ ingress = [], egress = [] }) => [...ingress, ...egress])
  const labels = new Map(
    objectsOf('ns', list).map(({ metadata }) => [metadata.name, metadata.labels]),
  )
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
  return [...new Map(ends.map((end) => [JSON.stringify(end), end])).values()]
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
