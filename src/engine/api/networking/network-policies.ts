// Compiles and evaluates NetworkPolicies, independently of any node's state.
import type {
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../generated/networking-v1'
import {
  type Labels,
  matchesLabels,
  type Requirements,
  selectorRequirements,
} from '../machinery/selectors'
import { type AddressRange, isInRange, parseRange } from './address-range'

/** The attributes of a pod that NetworkPolicies select on. */
export interface PodIdentity {
  readonly namespace: string
  readonly name: string
  readonly labels: Labels
}

/** One end of a connection. `pod` is undefined for a machine or an address outside the cluster. */
export interface ConnectionEnd {
  readonly ip: string
  readonly pod?: PodIdentity
}

export type Direction = 'ingress' | 'egress'

/** The destination port of a connection, which the `ports` of a policy rule are matched against. */
export interface PolicyPort {
  readonly port: number
  /** The transport protocol: `TCP`, `UDP` or `SCTP`. */
  readonly protocol: string
  /**
   * Resolves a named container port of the destination pod. Undefined if the pod has no such port.
   */
  readonly resolveNamedPort: (name: string, protocol: string) => number | undefined
}

/**
 * The result of evaluating the policies that isolate a pod. Policies are given as `namespace/name`.
 */
export interface PolicyVerdict {
  readonly isolatedBy: readonly string[]
  /** The first policy that allows the connection. Undefined if none does. */
  readonly allowedBy?: string
}

interface Rule {
  /** The peers that the rule allows. Undefined allows all peers. */
  readonly peers?: readonly Peer[]
  /** The ports that the rule allows. Undefined allows all ports. */
  readonly ports?: readonly NetworkPolicyPort[]
}

interface Peer {
  readonly block?: { readonly range: AddressRange; readonly except: readonly AddressRange[] }
  /** The namespace selector. Undefined selects the policy's own namespace. */
  readonly namespaces?: Requirements
  /** The pod selector. Undefined selects all pods. */
  readonly pods?: Requirements
}

export interface CompiledPolicy {
  readonly key: string
  readonly namespace: string
  readonly podSelector: Requirements
  /**
   * The rules for each direction. Undefined if the policy doesn't isolate pods in that direction.
   */
  readonly ingress?: readonly Rule[]
  readonly egress?: readonly Rule[]
}

export function policyOf({ metadata, spec }: NetworkPolicy): CompiledPolicy {
  const { namespace = '', name } = metadata
  const { ingress = [], egress = [] } = spec
  const types = spec.policyTypes ?? ['Ingress', ...(egress.length > 0 ? ['Egress'] : [])]
  return {
    key: `${namespace}/${name}`,
    namespace,
    podSelector: selectorRequirements(spec.podSelector ?? {}) ?? [],
    ...(types.includes('Ingress')
      ? { ingress: ingress.map(({ from, ports }) => ruleOf(from, ports)) }
      : {}),
    ...(types.includes('Egress')
      ? { egress: egress.map(({ to, ports }) => ruleOf(to, ports)) }
      : {}),
  }
}

function ruleOf(
  peers: readonly NetworkPolicyPeer[] = [],
  ports: readonly NetworkPolicyPort[] = [],
): Rule {
  return {
    ...(peers.length > 0 ? { peers: peers.map(peerOf) } : {}),
    ...(ports.length > 0 ? { ports } : {}),
  }
}

function peerOf({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer): Peer {
  if (ipBlock) return { block: blockOf(ipBlock) }
  const namespaces = selectorRequirements(namespaceSelector)
  const pods = selectorRequirements(podSelector)
  return { ...(namespaces ? { namespaces } : {}), ...(pods ? { pods } : {}) }
}

function blockOf({ cidr, except = [] }: IPBlock): NonNullable<Peer['block']> {
  const ranges = except.map(parseRange).filter((range) => range !== undefined)
  return { range: parseRange(cidr) ?? { first: 0, size: 0 }, except: ranges }
}

/**
 * Evaluates a connection of `subject` against the policies of its namespace. Undefined if no policy
 * isolates the pod in that direction, in which case all traffic is allowed.
 */
export function evaluatePolicies(
  policies: readonly CompiledPolicy[],
  direction: Direction,
  connection: {
    readonly subject: PodIdentity
    readonly peer: ConnectionEnd
    readonly destination: PolicyPort
  },
  namespaceLabels: (namespace: string) => Labels | undefined,
): PolicyVerdict | undefined {
  const isolating = policies.filter(
    (policy) => policy[direction] && matchesLabels(policy.podSelector, connection.subject.labels),
  )
  if (isolating.length === 0) return undefined
  const { peer, destination } = connection
  const allowing = isolating.find((policy) =>
    policy[direction]?.some(
      ({ peers, ports }) =>
        (!ports || ports.some((port) => matchesPort(port, destination))) &&
        (!peers ||
          peers.some((item) => matchesPeer(item, peer, policy.namespace, namespaceLabels))),
    ),
  )
  return {
    isolatedBy: isolating.map(({ key }) => key),
    ...(allowing ? { allowedBy: allowing.key } : {}),
  }
}

function matchesPort(
  { protocol = 'TCP', port, endPort }: NetworkPolicyPort,
  destination: PolicyPort,
): boolean {
  if (protocol !== destination.protocol) return false
  if (port === undefined) return true
  const first = typeof port === 'number' ? port : destination.resolveNamedPort(port, protocol)
  if (first === undefined) return false
  return destination.port >= first && destination.port <= (endPort ?? first)
}

function matchesPeer(
  { block, namespaces, pods }: Peer,
  { ip, pod }: ConnectionEnd,
  ownNamespace: string,
  namespaceLabels: (namespace: string) => Labels | undefined,
): boolean {
  if (block)
    return isInRange(block.range, ip) && !block.except.some((range) => isInRange(range, ip))
  if (!pod) return false
  const matchesNamespace = namespaces
    ? matchesLabels(namespaces, namespaceLabels(pod.namespace) ?? {})
    : pod.namespace === ownNamespace
  return matchesNamespace && (!pods || matchesLabels(pods, pod.labels))
}
