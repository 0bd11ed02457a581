import type { Pod } from '../../../api/generated/core-v1'
import { durationText } from '../../base/time'
import { counted, listed, worded } from '../../base/words'
import { podName } from '../pod/names'
import type { Facts } from './facts'
import { namesOrCount } from './gathering'

/**
 * Why pods were deleted although their workload still needs them. The reason `silent` means that
 * their node stopped sending heartbeats.
 */
export interface Loss {
  readonly reason: 'silent' | 'evicted' | 'preempted' | 'node-gone' | 'deleted'
  readonly nodes: ReadonlySet<string>
  /** How long the node had been NotReady when its pods were deleted, in microseconds. */
  readonly quiet: number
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

interface Course {
  readonly pods: readonly LostPod[]
  readonly replacements: readonly Pod[]
  /** Whether every replacement pod is ready. */
  readonly isReplaced: boolean
  /** Whether every replacement pod is ready, or the workloads need no more replacements. */
  readonly isDone: boolean
}

/** Returns the caption text for lost pods: first the cause, then the outcome. */
export function lossText(loss: Loss, course: Course, facts: Facts): string {
  const { reason } = loss
  const node = namesOrCount([...loss.nodes].sort(), 'node')
  const several = loss.nodes.size
  const { pods, replacements, isReplaced, isDone } = course
  const names = pods.map(({ pod }) => podName(pod))
  const count = pods.length
  const [was, its] = [
    worded(count, 'was'),
    `${worded(several, 'its')} ${count === 1 ? 'pod' : counted(count, 'pod')}`,
  ]
  const who = count === 1 ? names[0]! : counted(count, 'pod')
  const where = placesOf(replacements)
  const start = count === 1 ? 'starts' : 'start'
  const outcome = isReplaced
    ? `${was} replaced${where}`
    : isDone
      ? `${was} deleted`
      : `${worded(count, 'is')} being replaced`
  const silent = `${node} ${worded(several, 'has')} been NotReady for ${durationText(loss.quiet)}`
  switch (reason) {
    case 'silent':
      if (loss.isOrdered) return orderedText(loss, names, silent, { where, isDone }, facts)
      return `${silent}, so ${its} ${outcome}.`
    case 'node-gone':
      return `${several === 1 ? `Node ${node} no longer exists` : `${node} no longer exist`}, so ${its} ${outcome}.`
    case 'evicted':
      return `${who} ${was} evicted from ${node}${isReplaced && where ? ` and replaced${where}` : ''}.`
    case 'preempted':
      return preemptedText(pods, node, facts)
    case 'deleted':
      return `${who} ${was} deleted, so ${count === 1 ? 'a new pod' : `${count} new pods`} ${isDone ? 'started' : start}${where}.`
  }
}

/**
 * Returns the caption text for StatefulSet pods on an unreachable node. They aren't replaced right
 * away, because a StatefulSet never runs two pods with the same name.
 */
function orderedText(
  { nodes }: Loss,
  names: readonly string[],
  silent: string,
  { where, isDone }: { readonly where: string; readonly isDone: boolean },
  { tables }: Facts,
): string {
  const who = listed(names)
  if (!isDone) {
    return `${silent}. Nothing confirms that ${who} stopped, so ${names.length === 1 ? "it isn't" : "they aren't"} replaced until the Node is back or deleted.`
  }
  const [node = ''] = nodes
  const why = tables.nodes.get(node) ? `${node} is back` : `Node ${node} was deleted`
  return `${why}, so ${who} could start again${where}.`
}

function preemptedText(pods: readonly LostPod[], node: string, facts: Facts): string {
  const [first] = pods as [LostPod]
  const uid = facts.clues.preemptedBy.get(first.pod.metadata.uid ?? '')
  const winner = facts.tables.pods.all().find(({ metadata }) => metadata.uid === uid)
  const who = winner ? podName(winner) : 'A pod with a higher priority'
  const [whom, have] =
    pods.length === 1 ? [podName(first.pod), 'has'] : [counted(pods.length, 'pod'), 'have']
  return `${who} needed room on ${node}, so it took the place of ${whom}, which ${have} a lower priority.`
}

/**
 * Formats the nodes of these pods as a suffix, such as ` on worker-1 and worker-3`. Empty if no pod
 * is scheduled.
 */
function placesOf(pods: readonly Pod[]): string {
  const nodes = [...new Set(pods.flatMap(({ spec }) => spec?.nodeName ?? []))].sort()
  if (nodes.length === 0) return ''
  return nodes.length > 3 ? ` on ${nodes.length} workers` : ` on ${listed(nodes)}`
}
