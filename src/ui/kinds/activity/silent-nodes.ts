import type { Node, Pod } from '../../../api/generated/core-v1'
import { controllerOf } from '../../../api/object'
import { durationText, microsOf } from '../../base/time'
import { counted, worded } from '../../base/words'
import type { Change } from '../../session/table'
import { canWrite } from '../machine/etcd'
import { readyStatusOf } from '../machine/state'
import { controllersFrom } from '../machine/timers'
import { toleratedSeconds } from '../pod/timers'
import { isSystemNamespace } from '../system-namespaces'
import type { ActivityContext } from './facts'
import { CaptionGrouper, namesOrCount } from './gathering'
import { machineSubject } from './teller'
import type { Ahead, Telling } from './telling'

const SECOND = 1_000_000
/**
 * The time since the last heartbeat is rounded down to five seconds, since heartbeats are ten
 * seconds apart anyway.
 */
const ROUND = 5 * SECOND

/** A group of Nodes that became NotReady at nearly the same time, for the same reason. */
interface Silence {
  readonly topic: string
  readonly time: number
  /**
   * How long the group's first Node had sent no heartbeat when it became NotReady, in microseconds.
   */
  readonly quiet: number
  /** The kubelet's message in the Ready condition. Undefined if the cause is missed heartbeats. */
  readonly message?: string
  /** All Nodes of the group. `open` is the subset that is still NotReady. */
  readonly nodes: readonly string[]
  readonly open: ReadonlySet<string>
}

/** Narrates NotReady Nodes: the cause, and when their pods will be replaced. */
export class SilentNodes {
  readonly #silences = new Map<string, Silence>()
  readonly #lost = new CaptionGrouper()
  readonly #back = new CaptionGrouper()

  /**
   * Nodes for which `isReturning` is true get no caption here, because the caption for their
   * machine's return covers them.
   */
  look(
    changes: readonly Change<Node>[],
    facts: ActivityContext,
    isReturning: (node: string) => boolean,
  ): readonly Telling[] {
    const told: Telling[] = []
    for (const { key, before, now } of changes) {
      const [was, is] = [readyStatusOf(before), readyStatusOf(now)]
      if (was !== is) {
        this.#lost.close(key)
        this.#back.close(key)
      }
      if (is === 'True' || is === 'missing') {
        const isBack = this.#close(key) && is === 'True' && !isReturning(key)
        if (isBack) told.push(this.#backTelling(now as Node, facts))
      } else if (before && was !== is && !isReturning(key)) this.#begin(now as Node, facts)
    }
    for (const [topic, { open }] of this.#silences)
      if (open.size === 0) this.#silences.delete(topic)
    return [...told, ...[...this.#silences.values()].map((one) => silenceTelling(one, facts))]
  }

  #begin(node: Node, facts: ActivityContext): void {
    const { name } = node.metadata
    const { status, message, lastTransitionTime } = readyOf(node) ?? {}
    this.#close(name)
    const time = facts.timeOfChange(lastTransitionTime)
    const why = status === 'Unknown' ? undefined : message
    const heard = lastHeartbeat(name, facts)
    // The page's watch may have been disconnected. Skip a Node that has sent a heartbeat since it
    // became NotReady.
    if (why === undefined && heard > (microsOf(lastTransitionTime, facts.lab.epochMs) ?? 0)) return
    const { topic, names } = this.#lost.add(`silence ${why ?? ''}`, name, time)
    const known = this.#silences.get(topic)
    const quiet = known?.quiet ?? Math.floor((time - heard) / ROUND) * ROUND
    const open = new Set([...(known?.open ?? []), name])
    const first = known?.time ?? time
    this.#silences.set(topic, { topic, time: first, quiet, message: why, nodes: names, open })
  }

  /** Removes a Node from its group's `open` set. Returns whether it was in one. */
  #close(node: string): boolean {
    for (const silence of this.#silences.values()) {
      if (!silence.open.has(node)) continue
      const open = new Set(silence.open)
      open.delete(node)
      this.#silences.set(silence.topic, { ...silence, open })
      return true
    }
    return false
  }

  #backTelling(node: Node, facts: ActivityContext): Telling {
    const time = facts.timeOfChange(readyOf(node)?.lastTransitionTime)
    const { topic, names } = this.#back.add('ready', node.metadata.name, time)
    const text = `${namesOrCount(names, 'node')} ${worded(names.length, 'is')} Ready again.`
    const subjects = names.map(machineSubject)
    return { topic, time, tone: 'good', reason: 'Ready', text, subjects, mark: 'recovery' }
  }
}

function readyOf(node: Node | undefined) {
  return node?.status?.conditions?.find(({ type }) => type === 'Ready')
}

/** Returns the virtual time at which a Node's Lease was last renewed, or 0 if it has no Lease. */
export function lastHeartbeat(node: string, { tables, lab }: ActivityContext): number {
  const renewed = tables.leases.get(`kube-node-lease/${node}`)?.spec?.renewTime
  return microsOf(renewed, lab.epochMs) ?? 0
}

function silenceTelling(silence: Silence, facts: ActivityContext): Telling {
  const { topic, time, quiet, message, nodes, open } = silence
  const who = namesOrCount(nodes, 'node')
  const count = nodes.length
  const then = `so ${count === 1 ? 'it is' : 'they are'} NotReady.`
  const text =
    message === undefined
      ? `${who} ${worded(count, 'has')} sent no heartbeat for ${durationText(quiet)}, ${then}`
      : `${who} ${count === 1 ? 'reports' : 'report'} “${message}”, ${then}`
  return {
    topic,
    time,
    tone: 'bad',
    reason: 'NotReady',
    text,
    mark: 'failure',
    ahead: replacementOf([...open], facts),
    subjects: nodes.map(machineSubject),
  }
}

/**
 * Returns the pods on a node that have not ended, aren't being deleted, and aren't in a system
 * namespace.
 */
export function heldPods(facts: ActivityContext, node: string): readonly Pod[] {
  return facts.podsOn(node).filter(({ metadata, status }) => {
    const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed'
    return !metadata.deletionTimestamp && !isOver && !isSystemNamespace(metadata.namespace)
  })
}

/**
 * Forecasts when the pods of NotReady nodes will be replaced. Undefined if none will be, or if etcd
 * has no quorum.
 */
function replacementOf(nodes: readonly string[], facts: ActivityContext): Ahead | undefined {
  if (!canWrite(facts.lab)) return undefined
  const ends = nodes.flatMap((name) => evictionsOn(name, facts))
  if (ends.length === 0) return undefined
  const its = nodes.length === 1 ? 'Its' : 'Their'
  const text = `${its} ${ends.length === 1 ? 'pod' : counted(ends.length, 'pod')} will be replaced`
  return { text, endMicros: Math.min(...ends) }
}

/**
 * The taint that the node lifecycle controller adds to an unreachable Node. It is assumed until the
 * Node has a NoExecute taint.
 */
const EXPECTED = [{ key: 'node.kubernetes.io/unreachable', effect: 'NoExecute', value: '' }]

/**
 * Returns the virtual time at which the toleration expires, for each pod on the node that will be
 * replaced.
 */
function evictionsOn(name: string, facts: ActivityContext): readonly number[] {
  const { tables, lab } = facts
  const node = tables.nodes.get(name)
  const taints = node?.spec?.taints?.filter(({ effect }) => effect === 'NoExecute') ?? []
  const noticed = taints[0]?.timeAdded ?? readyOf(node)?.lastTransitionTime
  const added = microsOf(noticed, lab.epochMs) ?? lab.time
  // A newly elected controller manager restarts the toleration timers.
  const start = Math.max(added, controllersFrom(tables.leases, lab))
  return heldPods(facts, name).flatMap((pod) => {
    const tolerations = pod.spec?.tolerations ?? []
    const seconds = toleratedSeconds(tolerations, taints.length > 0 ? taints : EXPECTED)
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
