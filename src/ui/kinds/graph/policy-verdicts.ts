// Words the verdict on a connection, which comes from the nodes' evaluator of NetworkPolicies.

import type { ContainerPort } from '#engine/api/generated/core-v1'
import type { Labels } from '#engine/api/machinery/selectors'
import {
  type CompiledPolicy,
  type Direction,
  evaluatePolicies,
  type PodIdentity,
} from '#engine/api/networking/network-policies'
import { splitKey } from '#engine/api/object'
import type { RulePart } from './rule-marks'

/** A pod at one end of a connection. `ip` is empty if it doesn't run. */
export interface End {
  readonly ip: string
  readonly pod: PodIdentity
  readonly ports: readonly ContainerPort[]
}

export interface PodConnection {
  readonly from: End
  readonly to: End
  /** The number or the name of a port of `to`. */
  readonly port: number | string
  readonly protocol: string
}

export interface PolicyScope {
  readonly policies: readonly CompiledPolicy[]
  /** The marked policy, reduced to the marked direction and rule. */
  readonly marked: CompiledPolicy
  readonly noun: 'rule' | 'policy'
  namespaceLabels(namespace: string): Labels | undefined
}

export const DIRECTIONS = ['egress', 'ingress'] as const

/** Undefined if none of `policies` isolates the connection's end for that direction. */
export function evaluate(
  { policies, namespaceLabels }: Pick<PolicyScope, 'policies' | 'namespaceLabels'>,
  direction: Direction,
  { from, to, port, protocol }: PodConnection,
) {
  const [{ pod: subject }, peer] = direction === 'egress' ? [from, to] : [to, from]
  const resolveNamedPort = (name: string, wanted: string) =>
    to.ports.find((one) => one.name === name && (one.protocol ?? 'TCP') === wanted)?.containerPort
  const number = typeof port === 'number' ? port : resolveNamedPort(port, protocol)
  if (number === undefined) return undefined
  const own = policies.filter(({ namespace }) => namespace === subject.namespace)
  const destination = { port: number, protocol, resolveNamedPort }
  return evaluatePolicies(own, direction, { subject, peer, destination }, namespaceLabels)
}

/** Returns the directions in which the policies block a connection. */
export function blockedDirections(scope: PolicyScope, connection: PodConnection): Direction[] {
  return DIRECTIONS.filter((direction) => {
    const verdict = evaluate(scope, direction, connection)
    return verdict !== undefined && verdict.allowedBy === undefined
  })
}

/** Undefined if the marked policy doesn't apply to the connection. */
export function verdictOf(scope: PolicyScope, connection: PodConnection): RulePart | undefined {
  const marked = { ...scope, policies: [scope.marked] }
  const directions = DIRECTIONS.filter((direction) => evaluate(marked, direction, connection))
  if (directions.length === 0) return undefined

  const blocked = blockedDirections(scope, connection)
  if (blocked.length > 0) {
    const isOwn = blocked.some((direction) => directions.includes(direction))
    const otherEnd = blocked[0] === 'egress' ? "the caller's egress" : "the target's ingress"
    return { isMarked: false, isBlocked: true, label: isOwn ? 'blocked' : `blocked at ${otherEnd}` }
  }
  if (directions.some((direction) => evaluate(marked, direction, connection)?.allowedBy))
    return { isMarked: true, label: `allowed by this ${scope.noun}` }
  const key = evaluate(scope, directions[0]!, connection)?.allowedBy ?? ''
  const other = key === scope.marked.key ? 'another rule' : `policy ${splitKey(key).name}`
  return { isMarked: false, label: `allowed by ${other}` }
}

/** Combines the verdicts on a wire's connections. Undefined if there are none. */
export function combineVerdicts(
  verdicts: readonly (RulePart & { readonly port: number })[],
): RulePart | undefined {
  if (verdicts.length === 0) return undefined
  const labels = new Set(verdicts.map(({ label }) => label))
  const byPort = new Set(verdicts.map(({ label, port }) => `:${port} ${label}`))
  const differsByPort = byPort.size === new Set(verdicts.map(({ port }) => port)).size
  const mixed = differsByPort ? [...byPort].join(', ') : `by pod: ${[...labels].join(' or ')}`
  return {
    isMarked: verdicts.some(({ isMarked }) => isMarked),
    isBlocked: verdicts.every(({ isBlocked }) => isBlocked),
    label: labels.size === 1 ? verdicts[0]!.label : mixed,
  }
}
