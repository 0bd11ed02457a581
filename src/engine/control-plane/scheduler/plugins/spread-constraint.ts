import type { Pod, TopologySpreadConstraint } from '../../../api/generated/core-v1'
import type { LabelSelector } from '../../../api/generated/meta-v1'
import {
  formatRequirements,
  type LabelRequirement,
  type Labels,
  matchesLabels,
  type Requirements,
  selectorRequirements,
} from '../../../api/machinery/selectors'
import { serviceSelects } from '../../../api/networking/service-selector'
import { controllerOf } from '../../../api/object'
import { matchesNodeAffinity } from '../../../api/workloads/node-selector'
import { selectorFor } from '../affinity-term'
import type { SchedulerListers } from '../listers'
import type { NodeInfo } from '../node-info'
import type { PodQuery } from '../pod-tally'
import { hasNodeConstraints } from './node-affinity'
import { toleratesNode } from './taint-toleration'

/**
 * A topology spread constraint with a parsed selector: PodTopologySpread's
 * `topologySpreadConstraint`. `key` is the topology key.
 */
export interface SpreadConstraint {
  readonly key: string
  readonly maxSkew: number
  readonly minDomains: number
  readonly selector: Requirements
  readonly query: PodQuery
  /**
   * Whether `nodeAffinityPolicy` is `Honor`: nodes that fail the pod's node affinity or
   * `nodeSelector` are not counted.
   */
  readonly honorAffinity: boolean
  /**
   * Whether `nodeTaintsPolicy` is `Honor`: nodes with taints that the pod does not tolerate are not
   * counted.
   */
  readonly honorTaints: boolean
}

const matchNothing: Requirements = [{ key: '', operator: 'in', values: [] }]

/**
 * Returns the query for a namespace's pods that match a selector and are not terminating. An empty
 * selector matches no pods.
 */
function queryOf(namespace: string, selector: Requirements): PodQuery {
  return {
    key: `spread|${namespace}|${formatRequirements(selector)}`,
    matches: ({ metadata }) =>
      selector.length > 0 &&
      metadata.namespace === namespace &&
      !metadata.deletionTimestamp &&
      matchesLabels(selector, metadata.labels),
  }
}

/** Whether a placed pod counts toward a constraint's skew. */
export function countsPod({ query }: SpreadConstraint, pod: Pod): boolean {
  return query.matches(pod)
}

function parseConstraint(pod: Pod, constraint: TopologySpreadConstraint): SpreadConstraint {
  const keys = { match: constraint.matchLabelKeys }
  const selector = selectorFor(pod, constraint.labelSelector, keys) ?? matchNothing
  return {
    key: constraint.topologyKey,
    maxSkew: constraint.maxSkew,
    minDomains: constraint.minDomains ?? 1,
    selector,
    query: queryOf(pod.metadata.namespace ?? '', selector),
    honorAffinity: constraint.nodeAffinityPolicy !== 'Ignore',
    honorTaints: constraint.nodeTaintsPolicy === 'Honor',
  }
}

export function constraintsOf(
  pod: Pod,
  whenUnsatisfiable: TopologySpreadConstraint['whenUnsatisfiable'],
): readonly SpreadConstraint[] {
  const constraints = pod.spec.topologySpreadConstraints ?? []
  return constraints
    .filter((constraint) => constraint.whenUnsatisfiable === whenUnsatisfiable)
    .map((constraint) => parseConstraint(pod, constraint))
}

/**
 * The selectors of a pod's Services and controller, which upstream's `DefaultSelector` combines for
 * the default constraints.
 */
interface PodSelectors {
  readonly namespace: string
  /** The selectors of the Services that match the pod, and of its ReplicationController. */
  readonly labels: readonly Labels[]
  /** The selector of the pod's ReplicaSet or StatefulSet. Undefined if it has neither. */
  readonly workload: LabelSelector | undefined
}

export function selectorsOf(pod: Pod, listers: SchedulerListers): PodSelectors {
  const { namespace = '' } = pod.metadata
  const labels: Labels[] = []
  for (const { metadata, spec } of listers.services.byIndex('namespace', namespace)) {
    // Upstream's `GetPodServices` ignores the type, so an ExternalName Service counts too.
    const { selector = {} } = spec
    if (serviceSelects({ metadata, spec: { selector } }, pod.metadata)) labels.push(selector)
  }
  const owner = controllerOf(pod)
  const name = `${namespace}/${owner?.name ?? ''}`
  switch (owner?.kind) {
    case 'ReplicationController': {
      const { selector } = listers.replicationControllers.get(name)?.spec ?? {}
      if (selector) labels.push(selector)
      return { namespace, labels, workload: undefined }
    }
    case 'ReplicaSet':
      return { namespace, labels, workload: listers.replicaSets.get(name)?.spec.selector }
    case 'StatefulSet':
      return { namespace, labels, workload: listers.statefulSets.get(name)?.spec.selector }
  }
  return { namespace, labels, workload: undefined }
}

const none: readonly SpreadConstraint[] = []

function buildDefaultConstraints({
  namespace,
  labels,
  workload,
}: PodSelectors): readonly SpreadConstraint[] {
  const mergedLabels = new Map(labels.flatMap((selector) => Object.entries(selector)))
  const selector: LabelRequirement[] = []
  for (const [key, value] of mergedLabels) selector.push({ key, operator: '=', values: [value] })
  selector.push(...(selectorRequirements(workload) ?? []))
  if (selector.length === 0) return none
  const query = queryOf(namespace, selector)
  const spreadOver = (key: string, maxSkew: number): SpreadConstraint => ({
    key,
    maxSkew,
    minDomains: 1,
    selector,
    query,
    honorAffinity: true,
    honorTaints: false,
  })
  return [spreadOver('kubernetes.io/hostname', 3), spreadOver('topology.kubernetes.io/zone', 5)]
}

/**
 * Returns the system default constraints, for a pod that has none of its own: a soft spread over
 * hosts and zones. Empty if the pod has no Service or supported controller.
 */
export function defaultConstraints(
  pod: Pod,
  listers: SchedulerListers,
): readonly SpreadConstraint[] {
  return buildDefaultConstraints(selectorsOf(pod, listers))
}

export function hasEveryKey(node: NodeInfo, constraints: readonly SpreadConstraint[]): boolean {
  for (const { key } of constraints) if (node.labels[key] === undefined) return false
  return true
}

/** Whether a constraint's node inclusion policies are certain to include every node. */
export function includesAllNodes(
  { honorAffinity, honorTaints }: SpreadConstraint,
  pod: Pod,
): boolean {
  return !honorTaints && !(honorAffinity && hasNodeConstraints(pod))
}

/** Whether a constraint's node inclusion policies include a node, so that its pods are counted. */
export function includesNode(
  constraint: SpreadConstraint,
  pod: Pod,
  { node, taints }: NodeInfo,
): boolean {
  if (!node) return false
  if (constraint.honorAffinity && hasNodeConstraints(pod) && !matchesNodeAffinity(node, pod.spec))
    return false
  return !constraint.honorTaints || toleratesNode(pod, taints)
}
