import type { Pod } from '../../api/generated/core-v1'
import type { Random } from '../../sim/random'
import { SchedulingAttempt } from './attempt'
import { budgetsFor, type DisruptionBudget, partitionByBudgetViolation } from './budgets'
import type { SchedulingCycle, SchedulingDecision } from './cycle'
import type { PreemptionOutcome } from './diagnosis'
import type { ClusterInfo } from './framework'
import { type NodeInfo, type PodInfo, priorityOf } from './node-info'

/** The pods to preempt on one node. */
export interface Victims {
  readonly node: string
  /** The victims, highest priority first. */
  readonly pods: readonly Pod[]
  /** The number of victims whose eviction violates a PodDisruptionBudget. */
  readonly violations: number
}

/** The start time of a pod that has not started. It sorts after every real timestamp. */
const notStarted = '9999'
const startTimeOf = (pod: Pod): string => pod.status.startTime ?? notStarted

/**
 * Preemption stops searching after this many candidate nodes, or `candidatesPercent` of the nodes
 * if that is more: upstream's `minCandidateNodesAbsolute`.
 */
const candidatesMin = 100
const candidatesPercent = 10

const notHelpfulReasons = ['Preemption is not helpful for scheduling']
const noVictimsReasons = ['No preemption victims found for incoming pod']

/**
 * Orders pods by importance, like upstream's `MoreImportantPod`: higher priority first, then
 * earlier start time.
 */
function byImportance(a: PodInfo, b: PodInfo): number {
  const difference = priorityOf(b.pod) - priorityOf(a.pod)
  if (difference !== 0) return difference
  const [first, second] = [startTimeOf(a.pod), startTimeOf(b.pod)]
  return first === second ? 0 : first < second ? -1 : 1
}

/**
 * Sorts pods by importance. Among pods of equal priority that have not started, the pod added last
 * comes first.
 */
function mostImportantFirst(pods: readonly PodInfo[]): PodInfo[] {
  const started = pods.filter(({ pod }) => startTimeOf(pod) !== notStarted)
  const others = pods.filter(({ pod }) => startTimeOf(pod) === notStarted).reverse()
  return [...started, ...others].sort(byImportance)
}

/**
 * Selects the victims on one node, like upstream's `SelectVictimsOnNode`. Removes all
 * lower-priority pods, then reprieves as many as possible: first those that a budget protects, and
 * the most important first. Returns rejection reasons if preemption does not help on the node.
 */
function selectVictimsOnNode(
  attempt: SchedulingAttempt,
  node: NodeInfo,
  budgets: readonly DisruptionBudget[],
): Victims | readonly string[] {
  const priority = priorityOf(attempt.pod.pod)
  const lower = [...node.pods.values()].filter(({ pod }) => priorityOf(pod) < priority)
  if (lower.length === 0) return noVictimsReasons
  for (const other of lower) attempt.simulatePod(other, node, -1)
  const rejection = attempt.reject(node)
  const victims: Pod[] = []
  let violations = 0
  const reprieve = (other: PodInfo): boolean => {
    attempt.simulatePod(other, node, 1)
    if (attempt.reject(node) === undefined) return true
    attempt.simulatePod(other, node, -1)
    victims.push(other.pod)
    return false
  }
  if (!rejection) {
    const { protectedPods, others } = partitionByBudgetViolation(budgets, mostImportantFirst(lower))
    for (const other of protectedPods) if (!reprieve(other)) violations++
    for (const other of others) reprieve(other)
  }
  for (const other of lower) if (!node.pods.has(other.uid)) attempt.simulatePod(other, node, 1)
  if (rejection) return rejection.reasons
  if (victims.length === 0) return noVictimsReasons
  victims.sort((a, b) => priorityOf(b) - priorityOf(a))
  return { node: node.name, pods: victims, violations }
}

/** Returns the earliest start time among the highest-priority victims. */
function earliestStart({ pods }: Victims): string {
  const highest = Math.max(...pods.map(priorityOf))
  let earliest = notStarted
  for (const pod of pods) {
    if (priorityOf(pod) === highest && startTimeOf(pod) < earliest) earliest = startTimeOf(pod)
  }
  return earliest
}

/**
 * Returns the criteria by which upstream's `pickOneNodeForPreemption` compares candidates, in
 * order: budget violations, highest priority, sum of priorities and number of victims. Lower is
 * better.
 */
function cost({ pods, violations }: Victims): readonly number[] {
  const priorities = pods.map(priorityOf)
  const offset = 2 ** 31
  return [
    violations,
    Math.max(...priorities),
    priorities.reduce((sum, priority) => sum + priority + offset, 0),
    pods.length,
  ]
}

function isBetterCandidate(a: Victims, b: Victims): boolean {
  const [first, second] = [cost(a), cost(b)]
  for (const [index, value] of first.entries()) {
    const other = second[index] as number
    if (value !== other) return value < other
  }
  return earliestStart(a) > earliestStart(b)
}

export interface Preemption {
  readonly victims: Victims | undefined
  readonly outcome: PreemptionOutcome
}

/**
 * kube-scheduler's DefaultPreemption plugin: finds lower-priority pods whose eviction lets an
 * unschedulable pod fit. Evicts nothing, and leaves the cluster state unchanged.
 */
export function preempt(
  pod: PodInfo,
  cluster: ClusterInfo,
  { rejected, podRejection }: SchedulingDecision,
  cycle: SchedulingCycle,
): Preemption {
  if (pod.pod.spec.preemptionPolicy === 'Never') {
    return notEligible('not eligible due to preemptionPolicy=Never.')
  }
  if (isWaitingForVictims(pod, cluster, rejected)) {
    return notEligible('not eligible due to a terminating pod on the nominated node.')
  }
  const reasons = new Map<string, readonly string[]>()
  if (podRejection) for (const { name } of cluster.nodeList) reasons.set(name, notHelpfulReasons)
  const potentialNodes: NodeInfo[] = []
  for (const [name, { unresolvable }] of rejected) {
    const node = cluster.nodes.get(name)
    if (unresolvable || !node) reasons.set(name, notHelpfulReasons)
    else potentialNodes.push(node)
  }
  const attempt = new SchedulingAttempt(cycle.profile.filters, pod, cluster)
  const best = findBestCandidate(potentialNodes, cycle.randomFor(pod), (node) => {
    const found = selectVictimsOnNode(attempt, node, budgetsFor(cluster, node))
    if ('pods' in found) return found
    reasons.set(node.name, found)
    return undefined
  })
  if (best) return { victims: best, outcome: { type: 'nominated' } }
  return { victims: undefined, outcome: { type: 'impossible', reasons } }
}

function notEligible(why: string): Preemption {
  return { victims: undefined, outcome: { type: 'not eligible', why } }
}

/**
 * Evaluates nodes until there are enough candidates, and returns the best candidate. Starts at a
 * random node if it may not reach them all.
 */
function findBestCandidate(
  nodes: readonly NodeInfo[],
  random: Random,
  victimsOf: (node: NodeInfo) => Victims | undefined,
): Victims | undefined {
  if (nodes.length === 0) return undefined
  const candidatesToFind = Math.max(
    candidatesMin,
    Math.floor((nodes.length * candidatesPercent) / 100),
  )
  const start = nodes.length > candidatesToFind ? random.below(nodes.length) : 0
  let best: Victims | undefined
  let found = 0
  for (let evaluated = 0; evaluated < nodes.length && found < candidatesToFind; evaluated++) {
    const victims = victimsOf(nodes[(start + evaluated) % nodes.length] as NodeInfo)
    if (!victims) continue
    found++
    if (!best || isBetterCandidate(victims, best)) best = victims
  }
  return best
}

/**
 * Whether preempted pods are still terminating on a pod's nominated node, in which case the pod may
 * not preempt again.
 */
function isWaitingForVictims(
  pod: PodInfo,
  cluster: ClusterInfo,
  rejected: SchedulingDecision['rejected'],
): boolean {
  const nominatedNode = cluster.nominations.nodeOf(pod.uid) ?? pod.pod.status.nominatedNodeName
  if (!nominatedNode || rejected.get(nominatedNode)?.unresolvable) return false
  for (const { pod: other } of cluster.nodes.get(nominatedNode)?.pods.values() ?? []) {
    if (priorityOf(other) < priorityOf(pod.pod) && isTerminatingByPreemption(other)) return true
  }
  return false
}

function isTerminatingByPreemption({ metadata, status }: Pod): boolean {
  if (!metadata.deletionTimestamp) return false
  return !!status.conditions?.some(
    ({ type, status: conditionStatus, reason }) =>
      type === 'DisruptionTarget' &&
      conditionStatus === 'True' &&
      reason === 'PreemptionByScheduler',
  )
}
