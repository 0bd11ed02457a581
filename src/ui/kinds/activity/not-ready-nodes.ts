import type { Node, Pod } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import { controllerOf } from '../../../api/object'
import { durationText, microsOf } from '../../base/time'
import { formatCount, pluralize } from '../../base/words'
import type { Change } from '../../session/table'
import { canWrite } from '../machine/etcd'
import { readyStatusOf } from '../machine/state'
import { controllersActiveFrom } from '../machine/timers'
import { toleratedSeconds } from '../pod/timers'
import { isSystemNamespace } from '../system-namespaces'
import type { ActivityContext } from './activity-context'
import type { Caption, Forecast } from './caption'
import { CaptionGrouper, namesOrCount } from './caption-grouper'
import { machineSubject } from './narrator'

const SECOND = 1_000_000
/**
 * The time since the last heartbeat is rounded down to five seconds, since heartbeats are ten
 * seconds apart anyway.
 */
const ROUNDING = 5 * SECOND

/** A group of Nodes that became NotReady at nearly the same time, for the same reason. */
interface NotReadyGroup {
  readonly topic: string
  readonly time: number
  /**
   * How long the group's first Node had sent no heartbeat when it became NotReady, in microseconds.
   */
  readonly silentMicros: number
  /** The kubelet's message in the Ready condition. Undefined if the cause is missed heartbeats. */
  readonly message?: string
  /** The Nodes that became NotReady together. `open` is the subset that is still NotReady. */
  readonly nodes: readonly string[]
  readonly open: ReadonlySet<string>
}

/** Narrates NotReady Nodes: the cause, and when their pods will be replaced. */
export class NotReadyNodes {
  readonly #groups = new Map<string, NotReadyGroup>()
  readonly #lostGrouper = new CaptionGrouper()
  readonly #backGrouper = new CaptionGrouper()

  /**
   * Returns the captions for changes in Node readiness. Skips Nodes for which `isReturning` is
   * true, because their machine's recovery has its own caption.
   */
  narrate(
    changes: readonly Change<Node>[],
    context: ActivityContext,
    isReturning: (node: string) => boolean,
  ): readonly Caption[] {
    const captions: Caption[] = []
    for (const { key, before, now } of changes) {
      const [was, is] = [readyStatusOf(before), readyStatusOf(now)]
      if (was !== is) {
        this.#lostGrouper.close(key)
        this.#backGrouper.close(key)
      }
      if (is === 'True' || is === 'missing') {
        const isBack = this.#close(key) && is === 'True' && !isReturning(key)
        if (isBack) captions.push(this.#readyAgainCaption(now as Node, context))
      } else if (before && was !== is && !isReturning(key)) this.#open(now as Node, context)
    }
    for (const [topic, { open }] of this.#groups) if (open.size === 0) this.#groups.delete(topic)
    return [
      ...captions,
      ...[...this.#groups.values()].map((group) => notReadyCaption(group, context)),
    ]
  }

  #open(node: Node, context: ActivityContext): void {
    const { name } = node.metadata
    const { status, message, lastTransitionTime } = readyCondition(node) ?? {}
    this.#close(name)
    const time = context.timeOfChange(lastTransitionTime)
    const reason = status === 'Unknown' ? undefined : message
    const heartbeatAt = lastHeartbeat(name, context)
    // The page's watch may have been disconnected. Skip a Node that has sent a heartbeat since it
    // became NotReady.
    if (
      reason === undefined &&
      heartbeatAt > (microsOf(lastTransitionTime, context.lab.epochMs) ?? 0)
    )
      return
    const { topic, names } = this.#lostGrouper.add(`silence ${reason ?? ''}`, name, time)
    const existing = this.#groups.get(topic)
    const silentMicros =
      existing?.silentMicros ?? Math.floor((time - heartbeatAt) / ROUNDING) * ROUNDING
    const open = new Set([...(existing?.open ?? []), name])
    const first = existing?.time ?? time
    this.#groups.set(topic, {
      topic,
      time: first,
      silentMicros,
      message: reason,
      nodes: names,
      open,
    })
  }

  /**
   * Removes a Node from its group's set of Nodes that are still NotReady. Returns false if no group
   * had it.
   */
  #close(node: string): boolean {
    for (const group of this.#groups.values()) {
      if (!group.open.has(node)) continue
      const open = new Set(group.open)
      open.delete(node)
      this.#groups.set(group.topic, { ...group, open })
      return true
    }
    return false
  }

  #readyAgainCaption(node: Node, context: ActivityContext): Caption {
    const time = context.timeOfChange(readyCondition(node)?.lastTransitionTime)
    const { topic, names } = this.#backGrouper.add('ready', node.metadata.name, time)
    const text = `${namesOrCount(names, 'node')} ${pluralize(names.length, 'is')} Ready again.`
    const subjects = names.map(machineSubject)
    return { topic, time, tone: 'good', reason: 'Ready', text, subjects, mark: 'recovery' }
  }
}

/** Returns the virtual time at which a Node's Lease was last renewed, or 0 if it has no Lease. */
export function lastHeartbeat(node: string, { tables, lab }: ActivityContext): number {
  const renewed = tables.leases.get(`kube-node-lease/${node}`)?.spec?.renewTime
  return microsOf(renewed, lab.epochMs) ?? 0
}

function notReadyCaption(group: NotReadyGroup, context: ActivityContext): Caption {
  const { topic, time, silentMicros, message, nodes, open } = group
  const nodesText = namesOrCount(nodes, 'node')
  const count = nodes.length
  const then = `so ${count === 1 ? 'it is' : 'they are'} NotReady.`
  const text =
    message === undefined
      ? `${nodesText} ${pluralize(count, 'has')} sent no heartbeat for ${durationText(silentMicros)}, ${then}`
      : `${nodesText} ${count === 1 ? 'reports' : 'report'} “${message}”, ${then}`
  return {
    topic,
    time,
    tone: 'bad',
    reason: 'NotReady',
    text,
    mark: 'failure',
    ahead: replacementForecast([...open], context),
    subjects: nodes.map(machineSubject),
  }
}

/**
 * Returns the pods on a node that have not ended, aren't being deleted, and aren't in a system
 * namespace.
 */
export function activeUserPods(context: ActivityContext, node: string): readonly Pod[] {
  return context.podsOn(node).filter(({ metadata, status }) => {
    const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed'
    return !metadata.deletionTimestamp && !isOver && !isSystemNamespace(metadata.namespace)
  })
}

/**
 * Forecasts when the pods of NotReady nodes will be replaced. Undefined if none will be, or if etcd
 * has no quorum.
 */
function replacementForecast(
  nodes: readonly string[],
  context: ActivityContext,
): Forecast | undefined {
  if (!canWrite(context.lab)) return undefined
  const ends = nodes.flatMap((name) => evictionsOn(name, context))
  if (ends.length === 0) return undefined
  const its = nodes.length === 1 ? 'Its' : 'Their'
  const text = `${its} ${ends.length === 1 ? 'pod' : formatCount(ends.length, 'pod')} will be replaced`
  return { text, endMicros: Math.min(...ends) }
}

/**
 * The taint that the node lifecycle controller adds to an unreachable Node. It is assumed until the
 * Node has a NoExecute taint.
 */
const UNREACHABLE_TAINTS = [
  { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute', value: '' },
]

/**
 * Returns the virtual time at which the toleration expires, for each pod on the node that will be
 * replaced.
 */
function evictionsOn(name: string, context: ActivityContext): readonly number[] {
  const { tables, lab } = context
  const node = tables.nodes.get(name)
  const taints = node?.spec?.taints?.filter(({ effect }) => effect === 'NoExecute') ?? []
  const noticed = taints[0]?.timeAdded ?? readyCondition(node)?.lastTransitionTime
  const added = microsOf(noticed, lab.epochMs) ?? lab.time
  // A newly elected controller manager restarts the toleration timers.
  const start = Math.max(added, controllersActiveFrom(tables.leases, lab))
  return activeUserPods(context, name).flatMap((pod) => {
    const tolerations = pod.spec?.tolerations ?? []
    const seconds = toleratedSeconds(tolerations, taints.length > 0 ? taints : UNREACHABLE_TAINTS)
    return seconds !== undefined && isReplaced(pod) ? [start + seconds * SECOND] : []
  })
}

/**
 * Returns whether a pod's controller replaces it on eviction. A StatefulSet waits until the pod is
 * confirmed to have stopped, and a bare pod is never replaced.
 */
function isReplaced(pod: Pod): boolean {
  const kind = controllerOf(pod)?.kind
  return kind === 'ReplicaSet' || kind === 'Job' || kind === 'ReplicationController'
}
