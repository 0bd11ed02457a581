import type { TopologySpreadConstraint } from '../../../api/generated/core-v1'
import { matchesLabels } from '../../../api/machinery/selectors'
import { type ClusterInfo, type Rejection, type SchedulerPlugin, scoreMax } from '../framework'
import type { NodeInfo, PodInfo } from '../node-info'
import {
  constraintsOf,
  countsPod,
  defaultConstraints,
  hasEveryKey,
  includesAllNodes,
  includesNode,
  type SpreadConstraint,
} from './spread-constraint'

const name = 'PodTopologySpread'
const mismatch = "node(s) didn't match pod topology spread constraints"
const hostnameLabel = 'kubernetes.io/hostname'

const skewRejection: Rejection = { plugin: name, reasons: [mismatch], unresolvable: false }
const missingLabelRejection: Rejection = {
  plugin: name,
  reasons: [`${mismatch} (missing required label)`],
  unresolvable: true,
}

/** The number of matching pods in each topology domain of one `DoNotSchedule` constraint. */
class DomainCounts {
  readonly constraint: SpreadConstraint
  /**
   * 1 if the incoming pod matches the constraint's own selector, otherwise 0: upstream's
   * `selfMatchNum`.
   */
  readonly selfMatch: 0 | 1
  readonly #pods = new Map<string, number>()
  #minCount: number | undefined

  constructor(constraint: SpreadConstraint, selfMatch: boolean) {
    this.constraint = constraint
    this.selfMatch = selfMatch ? 1 : 0
  }

  add(domain: string, pods: number): void {
    this.#pods.set(domain, (this.#pods.get(domain) ?? 0) + pods)
    this.#minCount = undefined
  }

  /** Returns the skew that a domain would have with the incoming pod placed in it. */
  skewIn(domain: string): number {
    this.#minCount ??= this.#pods.size < this.constraint.minDomains ? 0 : this.#computeMinCount()
    return (this.#pods.get(domain) ?? 0) + this.selfMatch - this.#minCount
  }

  #computeMinCount(): number {
    let lowest = Number.MAX_SAFE_INTEGER
    for (const pods of this.#pods.values()) if (pods < lowest) lowest = pods
    return lowest
  }
}

function countDomains(
  pod: PodInfo,
  constraints: readonly SpreadConstraint[],
  cluster: ClusterInfo,
): DomainCounts[] {
  const all: DomainCounts[] = []
  for (const constraint of constraints) {
    const { selector, key, query } = constraint
    const domains = new DomainCounts(constraint, matchesLabels(selector, pod.pod.metadata.labels))
    const tally = cluster.tally(query)
    for (const node of cluster.nodeList) {
      if (!hasEveryKey(node, constraints) || !includesNode(constraint, pod.pod, node)) continue
      domains.add(node.labels[key] as string, tally.counts.get(node) ?? 0)
    }
    all.push(domains)
  }
  return all
}

function softConstraints(pod: PodInfo, cluster: ClusterInfo): readonly SpreadConstraint[] {
  if (pod.pod.spec.topologySpreadConstraints?.length)
    return constraintsOf(pod.pod, 'ScheduleAnyway')
  return defaultConstraints(pod.pod, cluster.listers)
}

/** Counts the pods that match a constraint, for each topology domain that has a feasible node. */
function countsByDomain(
  pod: PodInfo,
  { constraint, feasible, isIgnored }: ScoringContext,
  cluster: ClusterInfo,
): Map<string, number> {
  const { key, query } = constraint
  const domains = new Map<string, number>()
  for (const node of feasible) if (!isIgnored?.(node)) domains.set(node.labels[key] ?? '', 0)
  for (const [node, pods] of cluster.tally(query).counts) {
    const domain = node.labels[key] ?? ''
    const before = domains.get(domain)
    if (before === undefined || !node.node || isIgnored?.(node)) continue
    if (includesNode(constraint, pod.pod, node)) domains.set(domain, before + pods)
  }
  return domains
}

/** Counts the topology domains that these nodes are in. A missing label counts as one domain. */
function countDomainsOf(nodes: readonly NodeInfo[], key: string, cluster: ClusterInfo): number {
  const inCluster = cluster.countLabelValues(key)
  const domains = new Set<string>()
  for (const { labels } of nodes) if (domains.add(labels[key] ?? '').size === inCluster) break
  return domains.size
}

interface ScoringContext {
  readonly constraint: SpreadConstraint
  readonly feasible: readonly NodeInfo[]
  readonly isIgnored: IgnoredNodePredicate
}

/**
 * Returns whether scoring ignores a node because it lacks a topology key. Undefined if no node is
 * ignored.
 */
type IgnoredNodePredicate = ((node: NodeInfo) => boolean) | undefined

/**
 * Returns the raw score function of one `ScheduleAnyway` constraint. A node's cost grows with the
 * number of matching pods in its domain.
 */
function costFunction(
  pod: PodInfo,
  context: ScoringContext,
  cluster: ClusterInfo,
): (node: NodeInfo) => number {
  const { constraint, feasible, isIgnored } = context
  const { key, maxSkew, query } = constraint
  if (key === hostnameLabel) {
    const counted = isIgnored ? feasible.filter((node) => !isIgnored(node)) : feasible
    const weight = Math.log(counted.length + 2)
    const { counts: pods } = cluster.tally(query)
    return (node) =>
      node.labels[key] === undefined ? 0 : (pods.get(node) ?? 0) * weight + maxSkew - 1
  }
  const canUseTally = !isIgnored && includesAllNodes(constraint, pod.pod)
  const domains = canUseTally
    ? cluster.tally(query).byLabel(key)
    : countsByDomain(pod, context, cluster)
  const weight = Math.log((canUseTally ? countDomainsOf(feasible, key, cluster) : domains.size) + 2)
  return (node) => {
    const domain = node.labels[key]
    return domain === undefined ? 0 : (domains.get(domain) ?? 0) * weight + maxSkew - 1
  }
}

/**
 * Normalizes costs to scores in place: the lowest cost scores highest, and ignored nodes score 0.
 */
function normalizeCosts(
  scores: number[],
  nodes: readonly NodeInfo[],
  isIgnored: IgnoredNodePredicate,
): void {
  let min = Number.MAX_SAFE_INTEGER
  let max = 0
  for (let index = 0; index < scores.length; index++) {
    if (isIgnored?.(nodes[index] as NodeInfo)) continue
    const cost = scores[index] as number
    if (cost < min) min = cost
    if (cost > max) max = cost
  }
  for (let index = 0; index < scores.length; index++) {
    const cost = scores[index] as number
    if (isIgnored?.(nodes[index] as NodeInfo)) scores[index] = 0
    else if (max === 0) scores[index] = scoreMax
    else scores[index] = Math.floor((scoreMax * (max + min - cost)) / max)
  }
}

function hardConstraints(pod: PodInfo): readonly SpreadConstraint[] {
  const constraints: readonly TopologySpreadConstraint[] | undefined =
    pod.pod.spec.topologySpreadConstraints
  return constraints?.length ? constraintsOf(pod.pod, 'DoNotSchedule') : []
}

/**
 * kube-scheduler's PodTopologySpread plugin. Filters by `DoNotSchedule` constraints, and scores by
 * `ScheduleAnyway` constraints or the system defaults.
 */
export const podTopologySpread: SchedulerPlugin = {
  name,
  weight: 2,
  events: [
    'NodeAdd',
    'NodeLabel',
    'NodeTaint',
    'AssignedPodAdd',
    'AssignedPodLabels',
    'AssignedPodDelete',
  ],
  filterStep(pod, cluster) {
    const constraints = hardConstraints(pod)
    if (constraints.length === 0) return undefined
    const all = countDomains(pod, constraints, cluster)
    return {
      reject({ labels }) {
        for (const domains of all) {
          const { key, maxSkew } = domains.constraint
          const domain = labels[key]
          if (domain === undefined) return missingLabelRejection
          if (domains.skewIn(domain) > maxSkew) return skewRejection
        }
        return undefined
      },
      addOrRemovePod(other, node, sign) {
        if (!hasEveryKey(node, constraints)) return
        for (const domains of all) {
          const { constraint } = domains
          if (!countsPod(constraint, other.pod) || !includesNode(constraint, pod.pod, node))
            continue
          domains.add(node.labels[constraint.key] as string, sign)
        }
      },
    }
  },
  scoreStep(pod, cluster, feasible) {
    const constraints = softConstraints(pod, cluster)
    if (constraints.length === 0) return undefined
    const hasExplicitConstraints = !!pod.pod.spec.topologySpreadConstraints?.length
    const isIgnored = hasExplicitConstraints
      ? (node: NodeInfo) => !hasEveryKey(node, constraints)
      : undefined
    const costs = constraints.map((constraint) =>
      costFunction(pod, { constraint, feasible, isIgnored }, cluster),
    )
    return {
      score(node) {
        if (isIgnored?.(node)) return 0
        let sum = 0
        for (const cost of costs) sum += cost(node)
        return Math.round(sum)
      },
      normalize: (scores, nodes) => normalizeCosts(scores, nodes, isIgnored),
    }
  },
  /**
   * An added or deleted pod requeues the waiting pod only if it matches one of the waiting pod's
   * `DoNotSchedule` constraints. Node and label changes always do.
   */
  queueingHint(waiting, change) {
    if (!('pod' in change)) return true
    if (change.type === 'AssignedPodLabels') return true
    return hardConstraints(waiting).some((constraint) => countsPod(constraint, change.pod))
  },
}
