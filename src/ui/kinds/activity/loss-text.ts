import type { Pod } from '../../../api/generated/core-v1'
import { durationText } from '../../base/time'
import { formatCount, formatList, pluralize } from '../../base/words'
import { podName } from '../pod/names'
import type { ActivityContext } from './activity-context'
import { namesOrCount } from './caption-grouper'

/**
 * Why pods were deleted although their workload still needs them. The reason `silent` means that
 * their node stopped sending heartbeats.
 */
export interface PodLoss {
  readonly reason: 'silent' | 'evicted' | 'preempted' | 'node-gone' | 'deleted'
  readonly nodes: ReadonlySet<string>
  /** How long the node had been NotReady when its pods were deleted, in microseconds. */
  readonly notReadyMicros: number
  /**
   * Whether the pods belong to a StatefulSet, where a replacement waits until the old pod is
   * confirmed to have stopped.
   */
  readonly isOrdered: boolean
}

export interface LostPod {
  readonly pod: Pod
  /** The ID of the workload that replaces the pod. Undefined for a bare pod. */
  readonly workload?: string
}

interface ReplacementProgress {
  readonly pods: readonly LostPod[]
  readonly replacements: readonly Pod[]
  /** Whether every replacement pod is ready. */
  readonly isReplaced: boolean
  /** Whether every replacement pod is ready, or the workloads need no more replacements. */
  readonly isDone: boolean
}

/** Returns the caption text for lost pods: first the cause, then the outcome. */
export function lossText(
  loss: PodLoss,
  progress: ReplacementProgress,
  context: ActivityContext,
): string {
  const { reason } = loss
  const node = namesOrCount([...loss.nodes].sort(), 'node')
  const nodeCount = loss.nodes.size
  const { pods, replacements, isReplaced, isDone } = progress
  const names = pods.map(({ pod }) => podName(pod))
  const count = pods.length
  const [was, its] = [
    pluralize(count, 'was'),
    `${pluralize(nodeCount, 'its')} ${count === 1 ? 'pod' : formatCount(count, 'pod')}`,
  ]
  const podsText = count === 1 ? names[0]! : formatCount(count, 'pod')
  const where = nodesSuffix(replacements)
  const start = count === 1 ? 'starts' : 'start'
  const outcome = isReplaced
    ? `${was} replaced${where}`
    : isDone
      ? `${was} deleted`
      : `${pluralize(count, 'is')} being replaced`
  const silent = `${node} ${pluralize(nodeCount, 'has')} been NotReady for ${durationText(loss.notReadyMicros)}`
  switch (reason) {
    case 'silent':
      if (loss.isOrdered) return statefulSetText(loss, names, silent, { where, isDone }, context)
      return `${silent}, so ${its} ${outcome}.`
    case 'node-gone':
      return `${nodeCount === 1 ? `Node ${node} no longer exists` : `${node} no longer exist`}, so ${its} ${outcome}.`
    case 'evicted':
      return `${podsText} ${was} evicted from ${node}${isReplaced && where ? ` and replaced${where}` : ''}.`
    case 'preempted':
      return preemptedText(pods, node, context)
    case 'deleted':
      return `${podsText} ${was} deleted, so ${count === 1 ? 'a new pod' : `${count} new pods`} ${isDone ? 'started' : start}${where}.`
  }
}

/**
 * Returns the caption text for StatefulSet pods on an unreachable node. They aren't replaced right
 * away, because a StatefulSet never runs two pods with the same name.
 */
function statefulSetText(
  { nodes }: PodLoss,
  names: readonly string[],
  silent: string,
  { where, isDone }: { readonly where: string; readonly isDone: boolean },
  { tables }: ActivityContext,
): string {
  const podsText = formatList(names)
  if (!isDone) {
    return `${silent}. Nothing confirms that ${podsText} stopped, so ${names.length === 1 ? "it isn't" : "they aren't"} replaced until the Node is back or deleted.`
  }
  const [node = ''] = nodes
  const reason = tables.nodes.get(node) ? `${node} is back` : `Node ${node} was deleted`
  return `${reason}, so ${podsText} could start again${where}.`
}

function preemptedText(pods: readonly LostPod[], node: string, context: ActivityContext): string {
  const [first] = pods as [LostPod]
  const uid = context.hints.preemptedBy.get(first.pod.metadata.uid ?? '')
  const preemptor = context.tables.pods.all().find(({ metadata }) => metadata.uid === uid)
  const podsText = preemptor ? podName(preemptor) : 'A pod with a higher priority'
  const [victims, have] =
    pods.length === 1 ? [podName(first.pod), 'has'] : [formatCount(pods.length, 'pod'), 'have']
  return `${podsText} needed room on ${node}, so it took the place of ${victims}, which ${have} a lower priority.`
}

/**
 * Formats the nodes of these pods as a suffix, such as ` on worker-1 and worker-3`. Empty if no pod
 * is scheduled.
 */
function nodesSuffix(pods: readonly Pod[]): string {
  const nodes = [...new Set(pods.flatMap(({ spec }) => spec?.nodeName ?? []))].sort()
  if (nodes.length === 0) return ''
  return nodes.length > 3 ? ` on ${nodes.length} workers` : ` on ${formatList(nodes)}`
}
