// The model of the scheduler's close-up: what a pod asks for, and a decision as a few rows of nodes.
import type { NodeSelectorTerm, Pod } from '#engine/api/generated/core-v1'
import type { InspectedDecision } from '#engine/lab/inspections/inspection'
import { groupBy } from '#engine/std/group-by'
import { compareNaturally } from '#engine/std/natural-order'
import { formatCount } from '../../../base/words'
import { amountText } from '../../../kinds/machine/allocation'
import { podRequests } from '../../../kinds/machine/capacity'

const ROWS_MAX = 5

export interface NodeRow {
  readonly nodes: readonly string[]
  /** The filter's reasons. Undefined if the node fits. */
  readonly reason?: string
  /** Undefined if the node wasn't scored. */
  readonly total?: number | undefined
  /** For each of `NodeRows.plugins`, the node's points above the lowest of any row. */
  readonly leads?: readonly number[]
}

export interface NodeRows {
  readonly rows: readonly NodeRow[]
  /** The plugins whose points differ between the rows. */
  readonly plugins: readonly string[]
  /** The points that every scored node has. A node's total is this plus the sum of its `leads`. */
  readonly shared: number
  /** Counts the nodes that have no row. Empty if there are none. */
  readonly omitted: string
}

/** With too many nodes, those rejected for the same reason share a row, and the lowest-scoring ones are left out. */
export function nodeRowsOf({
  nodes,
  evaluated,
  feasible,
  rejected,
  scores,
}: InspectedDecision): NodeRows {
  const groups = groupBy(
    rejected.toSorted((a, b) => compareNaturally(a.node, b.node)),
    ({ node, reasons }) => (evaluated > ROWS_MAX ? reasons.join() : node),
  )
  const failed = [...groups.values()]
    .sort((a, b) => b.length - a.length)
    .slice(0, ROWS_MAX - Math.min(2, feasible))
    .map((group) => ({
      nodes: group.map(({ node }) => node),
      reason: group[0]!.reasons.join(', '),
    }))
  const best = scores.slice(0, ROWS_MAX - failed.length)
  const lowest = (plugin: string) => Math.min(...best.map(({ points }) => points[plugin]!))
  const all = Object.keys(best[0]?.points ?? {})
  const plugins = all.filter((plugin) =>
    best.some(({ points }) => points[plugin]! > lowest(plugin)),
  )
  const fitting = best.map(({ node, total, points }) => ({
    nodes: [node],
    total: feasible > 1 ? total : undefined,
    leads: plugins.map((plugin) => points[plugin]! - lowest(plugin)),
  }))
  const omitted = {
    'more fit': feasible - best.length,
    'more rejected': evaluated - feasible - failed.flatMap((row) => row.nodes).length,
    'not checked': nodes - evaluated,
  }
  return {
    rows: [...failed, ...fitting].sort((a, b) => compareNaturally(a.nodes[0]!, b.nodes[0]!)),
    plugins,
    shared: all.reduce((sum, plugin) => sum + lowest(plugin), 0),
    omitted: Object.entries(omitted)
      .flatMap(([text, count]) => (count > 0 ? `${count} ${text}` : []))
      .join(', '),
  }
}

/** Returns why the scheduler chose its node, or what it does instead. */
export function outcomeOf({
  node,
  feasible,
  nodes,
  evaluated,
  scores,
  preemption,
}: InspectedDecision): string {
  if (preemption) {
    const [first = '', ...others] = preemption.victims
    const victims = others.length > 0 ? formatCount(others.length + 1, 'pod') : first.split('/')[1]
    return node ? `after preempting ${victims}` : `preempts ${victims} on ${preemption.node}`
  }
  if (!node) return 'no node fits'
  if (feasible === 1) return evaluated < nodes ? 'its nominated node' : 'the only node that fits'
  return scores[0]!.total === scores[1]!.total ? 'a tie, picked at random' : 'highest score'
}

export function nodeTermText({
  matchExpressions = [],
  matchFields = [],
}: NodeSelectorTerm): string {
  return [...matchExpressions, ...matchFields]
    .map(
      ({ key, operator, values = [] }) =>
        `${key}${operator === 'In' ? '=' : ` ${operator} `}${values.join('|')}`,
    )
    .join(', ')
}

/** Lists the parts of a pod's spec that restrict or rank nodes. */
export function demandsOf(pod: Pod): readonly string[] {
  const { nodeSelector = {}, affinity = {}, tolerations = [], volumes = [], priority } = pod.spec
  const { requiredDuringSchedulingIgnoredDuringExecution: required } = affinity.nodeAffinity ?? {}
  const terms = required?.nodeSelectorTerms.map(nodeTermText)
  const ports = pod.spec.containers.flatMap((container) => container.ports ?? [])
  return [
    ...Object.entries(podRequests(pod)).map(([name, value]) => value && amountText(name, value)),
    ...Object.entries(nodeSelector).map((label) => label.join('=')),
    terms?.join(' or '),
    affinity.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution && 'preferred nodes',
    affinity.podAffinity && 'pod affinity',
    affinity.podAntiAffinity && 'pod anti-affinity',
    pod.spec.topologySpreadConstraints && 'topology spread',
    pod.spec.resourceClaims && 'devices',
    priority && `priority ${priority}`,
    ...ports.map(({ hostPort }) => hostPort && `host port ${hostPort}`),
    ...volumes.map(({ persistentVolumeClaim: claim }) => claim && `claim ${claim.claimName}`),
    // Kubernetes adds the tolerations of node conditions by itself.
    ...tolerations.map(
      ({ key = 'all' }) => !key.startsWith('node.kubernetes.io/') && `tolerates ${key}`,
    ),
  ].filter((demand) => typeof demand === 'string')
}

/** Explains why there is no decision to show. */
export function undecidedText({ spec }: Pod, { isActive = false, isPreassigned = false }): string {
  const { nodeName, schedulingGates = [], schedulerName = 'default-scheduler' } = spec
  if (isPreassigned) return 'The pod was created with a nodeName, so it skipped the scheduler.'
  if (nodeName && schedulerName !== 'default-scheduler')
    return `The pod asked for the scheduler ${schedulerName}, and is bound to ${nodeName}.`
  if (nodeName) return 'No running scheduler has a record of this decision.'
  const gates = schedulingGates.map(({ name }) => name).join(', ')
  if (gates) return `The scheduler skips the pod until its gates are removed: ${gates}`
  if (schedulerName !== 'default-scheduler')
    return `The pod waits for the scheduler ${schedulerName}.`
  if (isActive && spec.resourceClaims)
    return 'The pod waits until its ResourceClaims exist and can be evaluated.'
  return isActive
    ? "The pod is in the scheduler's queue."
    : 'No scheduler is active to choose a node.'
}
