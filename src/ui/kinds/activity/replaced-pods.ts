import type { Deployment } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { isReady, readyCondition } from '../../../api/machinery/conditions'
import { controllerOf, type KubeObject, keyOf } from '../../../api/object'
import { microsOf } from '../../base/time'
import { subjectOf } from '../../session/object-path'
import type { Change } from '../../session/table'
import { isSystemNamespace } from '../system-namespaces'
import {
  type ActivityContext,
  clampToSecond,
  type TableChanges,
  type WatchedTable,
} from './activity-context'
import type { Caption } from './caption'
import { type LostPod, lossText, type PodLoss } from './loss-text'
import { machineSubject, type Narrator } from './narrator'
import { readyTime } from './ready-pods'
import { workloadProgress } from './workload-progress'

const SECOND = 1_000_000
/**
 * Pods lost for the same reason within this window share one caption. Manual deletions use the
 * shorter window below.
 */
const GROUP_WINDOW = 120 * SECOND
const MANUAL_GROUP_WINDOW = 5 * SECOND
/** If a deleted pod has no replacement after this long, its workload no longer needed it. */
const REPLACEMENT_TIMEOUT = 60 * SECOND

const REASON_BY_CONDITION: { readonly [reason: string]: PodLoss['reason'] } = {
  DeletionByTaintManager: 'silent',
  EvictionByEvictionAPI: 'evicted',
  PreemptionByScheduler: 'preempted',
  DeletionByPodGC: 'node-gone',
}

interface OpenLoss extends PodLoss {
  readonly topic: string
  readonly since: number
  readonly system: boolean
  readonly nodes: Set<string>
  readonly lost: Map<string, LostPod>
  isDone: boolean
}

/**
 * Narrates pods that are evicted, preempted or deleted, and the nodes where their replacements
 * start.
 */
export class ReplacedPodsNarrator implements Narrator {
  #losses: readonly OpenLoss[] = []

  narrate(changes: TableChanges, context: ActivityContext): readonly Caption[] {
    for (const change of changes.pods) this.#trackLoss(change, context)
    const captions = this.#losses
      .filter(({ isDone }) => !isDone)
      .flatMap((loss) => lossCaptions(loss, context))
    this.#losses = this.#losses.filter(
      ({ isDone, since, lost }) => lost.size > 0 && (!isDone || context.now - since < GROUP_WINDOW),
    )
    return captions
  }

  #trackLoss({ before, now, last }: Change<Pod>, context: ActivityContext): void {
    const isDeleted = before !== undefined && before.metadata.uid !== now?.metadata.uid
    if (!before || before.metadata.deletionTimestamp || isTerminal(before)) return
    if (!isDeleted && !now?.metadata.deletionTimestamp) return
    const pod = isDeleted ? (last ?? before) : (now as Pod)
    const node = pod.spec?.nodeName
    const owner = controllerOf(pod)?.kind
    if (!node || owner === 'Node') return
    const workload = context.workloadOf(pod)
    const reason = reasonOf(pod, context)
    // A DaemonSet pod is tied to its node, so it isn't replaced elsewhere.
    if (reason !== 'deleted' && owner === 'DaemonSet') return
    if (reason === 'deleted' && (!workload || context.isBusy(workload))) return
    if (reason !== 'preempted' && reason !== 'evicted' && !workload) return
    const system = isSystemNamespace(pod.metadata.namespace)
    const isOrdered = owner === 'StatefulSet'
    const windowMicros = reason === 'deleted' ? MANUAL_GROUP_WINDOW : GROUP_WINDOW
    const since = deletedAt(pod, context)
    // The pods of nodes that fail together share one caption.
    const isNodeFailure = reason === 'silent' || reason === 'node-gone'
    const found = this.#losses.find(
      (loss) =>
        loss.reason === reason &&
        (isNodeFailure || loss.nodes.has(node)) &&
        loss.system === system &&
        loss.isOrdered === isOrdered &&
        Math.abs(since - loss.since) < windowMicros,
    )
    const loss = found ?? {
      topic: `${reason} ${node} ${keyOf(pod)} ${context.now}`,
      reason,
      system,
      isOrdered,
      nodes: new Set<string>(),
      since,
      lost: new Map(),
      isDone: false,
      notReadyMicros: notReadyDuration(node, pod, context),
    }
    if (!found) this.#losses = [...this.#losses, loss]
    loss.isDone = false
    loss.nodes.add(node)
    loss.lost.set(keyOf(pod), { pod, workload })
  }
}

/**
 * Returns the time from a Node becoming NotReady to the deletion of its pod, in microseconds,
 * rounded to five seconds.
 */
function notReadyDuration(name: string, pod: Pod, context: ActivityContext): number {
  const { tables, lab } = context
  const ready = readyCondition(tables.nodes.get(name))
  const since = microsOf(ready?.lastTransitionTime, lab.epochMs) ?? 0
  return Math.round((deletedAt(pod, context) - since) / (5 * SECOND)) * 5 * SECOND
}

/**
 * Returns when a pod's deletion was requested. `deletionTimestamp` is the end of the grace period,
 * so the grace period is subtracted.
 */
function deletedAt({ metadata }: Pod, context: ActivityContext): number {
  const end = microsOf(metadata.deletionTimestamp, context.lab.epochMs)
  if (end === undefined) return context.now
  return clampToSecond(end - (metadata.deletionGracePeriodSeconds ?? 0) * SECOND, context.now)
}

function isTerminal({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}

function reasonOf(pod: Pod, { tables }: ActivityContext): PodLoss['reason'] {
  const target = pod.status?.conditions?.find(({ type }) => type === 'DisruptionTarget')
  const reason = REASON_BY_CONDITION[target?.reason ?? '']
  if (reason) return reason
  return tables.nodes.get(pod.spec?.nodeName ?? '') ? 'deleted' : 'node-gone'
}

/**
 * Returns the replacements for lost pods: pods that the same workloads created afterwards, at most
 * one per lost pod.
 */
function replacementsOf({ lost, since }: OpenLoss, context: ActivityContext): readonly Pod[] {
  const counts = new Map<string, number>()
  for (const { workload } of lost.values()) {
    if (workload) counts.set(workload, (counts.get(workload) ?? 0) + 1)
  }
  const from = Math.floor(since / SECOND) * SECOND
  const uids = new Set([...lost.values()].map(({ pod }) => pod.metadata.uid))
  return [...counts].flatMap(([workload, count]) =>
    context
      .podsOf(workload)
      .filter(({ metadata }) => {
        const createdAt = microsOf(metadata.creationTimestamp, context.lab.epochMs) ?? 0
        return !metadata.deletionTimestamp && createdAt >= from && !uids.has(metadata.uid)
      })
      .slice(0, count),
  )
}

function lossCaptions(loss: OpenLoss, context: ActivityContext): Caption[] {
  const { lost, topic, reason, nodes, since } = loss
  // A pod that its own controller deleted isn't lost. The SuccessfulDelete Event that shows this
  // arrives slightly later.
  for (const [key, { workload }] of lost) {
    const isSurplus = reason === 'deleted' && context.hints.surplus.has(key)
    if (isSurplus || (workload && !workloadExists(workload, context))) lost.delete(key)
  }
  const replacements = replacementsOf(loss, context)
  const hasTimedOut = replacements.length === 0 && context.now - since > REPLACEMENT_TIMEOUT
  if (reason === 'deleted' && hasTimedOut) lost.clear()
  const pods = [...lost.values()]
  const [first] = pods
  if (!first) return []
  const ready = replacements.filter(isReady)
  const workloads = pods.flatMap(({ workload }) => workload ?? [])
  // Wait two seconds before finalizing the caption: more pods may be lost, and the Events that name
  // the cause may still arrive.
  const isPastDelay = context.now - since > 2 * SECOND
  // After a scale-down or an update, a workload may have all its desired pods without any
  // replacement.
  const needsNoReplacement =
    isPastDelay &&
    reason !== 'deleted' &&
    workloads.every((workload) => isSettled(workload, context))
  const isReplaced = ready.length >= workloads.length
  const isDone = isReplaced || needsNoReplacement
  loss.isDone = isDone && isPastDelay
  const text = lossText(loss, { pods, replacements, isReplaced, isDone }, context)
  return [
    {
      topic: isDone ? topic : `${topic} begins`,
      time: isDone && ready.length > 0 ? Math.max(since, readyTime(ready, context)) : since,
      tone: isDone ? 'good' : 'warn',
      reason: REASONS[reason],
      text,
      subjects: [...[...nodes].map(machineSubject), ...replacements.slice(0, 20).map(subjectOf)],
      namespace: first.pod.metadata.namespace,
      mark: 'recovery',
      // A StatefulSet pod on an unreachable node may wait indefinitely, so its caption is
      // permanent.
      interim: !isDone && !(loss.isOrdered && reason === 'silent'),
    },
  ]
}

const REASONS: { readonly [reason in PodLoss['reason']]: string } = {
  silent: 'Replaced',
  evicted: 'Evicted',
  preempted: 'Preempted',
  'node-gone': 'Replaced',
  deleted: 'Replaced',
}

const TABLES: { readonly [kind: string]: WatchedTable | undefined } = {
  Deployment: 'deployments',
  StatefulSet: 'statefulSets',
  DaemonSet: 'daemonSets',
  ReplicaSet: 'replicaSets',
  Job: 'jobs',
}

function objectOf(workload: string, { tables }: ActivityContext): KubeObject | undefined {
  const [kind = '', key = ''] = workload.split(' ')
  const table = TABLES[kind]
  return table && tables[table].get(key)
}

/**
 * Returns whether the workload still exists and isn't being deleted, so that it can replace its
 * pods.
 */
function workloadExists(workload: string, context: ActivityContext): boolean {
  const found = objectOf(workload, context)
  return found !== undefined && !found.metadata.deletionTimestamp
}

function isSettled(workload: string, context: ActivityContext): boolean {
  const found = objectOf(workload, context)
  return found?.kind === 'Deployment' && workloadProgress(found as Deployment).isSettled
}
