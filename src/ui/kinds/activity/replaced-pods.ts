import type { Deployment } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '../../../api/object'
import { microsOf } from '../../base/time'
import { subjectOf } from '../../session/object-path'
import type { Change } from '../../session/table'
import { isSystemNamespace } from '../system-namespaces'
import { type Changes, type Facts, type Followed, placedWithin } from './facts'
import { type Loss, type LostPod, lossText } from './loss-text'
import { isReady, readyTime } from './ready-pods'
import { machineSubject, type Teller } from './teller'
import type { Telling } from './telling'
import { standingOf } from './workload-standing'

const SECOND = 1_000_000
/**
 * Pods lost for the same reason within this window share one caption. Manual deletions use the
 * shorter window below.
 */
const TOGETHER = 120 * SECOND
const BY_HAND_TOGETHER = 5 * SECOND
/** If a deleted pod has no replacement after this long, its workload no longer needed it. */
const SUCCESSOR_MAX = 60 * SECOND

const BY_CONDITION: { readonly [reason: string]: Loss['reason'] } = {
  DeletionByTaintManager: 'silent',
  EvictionByEvictionAPI: 'evicted',
  PreemptionByScheduler: 'preempted',
  DeletionByPodGC: 'node-gone',
}

interface OpenLoss extends Loss {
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
export class ReplacedPodsTeller implements Teller {
  #losses: readonly OpenLoss[] = []

  look(changes: Changes, facts: Facts): readonly Telling[] {
    for (const change of changes.pods) this.#take(change, facts)
    const told = this.#losses.filter(({ isDone }) => !isDone).flatMap((loss) => tell(loss, facts))
    this.#losses = this.#losses.filter(
      ({ isDone, since, lost }) => lost.size > 0 && (!isDone || facts.now - since < TOGETHER),
    )
    return told
  }

  #take({ before, now, last }: Change<Pod>, facts: Facts): void {
    const isGone = before !== undefined && before.metadata.uid !== now?.metadata.uid
    if (!before || before.metadata.deletionTimestamp || isOver(before)) return
    if (!isGone && !now?.metadata.deletionTimestamp) return
    const pod = isGone ? (last ?? before) : (now as Pod)
    const node = pod.spec?.nodeName
    const owner = controllerOf(pod)?.kind
    if (!node || owner === 'Node') return
    const workload = facts.workloadOf(pod)
    const reason = reasonOf(pod, facts)
    // A DaemonSet pod is tied to its node, so it isn't replaced elsewhere.
    if (reason !== 'deleted' && owner === 'DaemonSet') return
    if (reason === 'deleted' && (!workload || facts.isBusy(workload))) return
    if (reason !== 'preempted' && reason !== 'evicted' && !workload) return
    const system = isSystemNamespace(pod.metadata.namespace)
    const isOrdered = owner === 'StatefulSet'
    const apart = reason === 'deleted' ? BY_HAND_TOGETHER : TOGETHER
    const since = deletedAt(pod, facts)
    // The pods of nodes that fail together share one caption.
    const isOfNodes = reason === 'silent' || reason === 'node-gone'
    const found = this.#losses.find(
      (loss) =>
        loss.reason === reason &&
        (isOfNodes || loss.nodes.has(node)) &&
        loss.system === system &&
        loss.isOrdered === isOrdered &&
        Math.abs(since - loss.since) < apart,
    )
    const loss = found ?? {
      topic: `${reason} ${node} ${keyOf(pod)} ${facts.now}`,
      reason,
      system,
      isOrdered,
      nodes: new Set<string>(),
      since,
      lost: new Map(),
      isDone: false,
      quiet: quietOf(node, pod, facts),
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
function quietOf(name: string, pod: Pod, facts: Facts): number {
  const { tables, lab } = facts
  const conditions = tables.nodes.get(name)?.status?.conditions
  const ready = conditions?.find(({ type }) => type === 'Ready')
  const since = microsOf(ready?.lastTransitionTime, lab.epochMs) ?? 0
  return Math.round((deletedAt(pod, facts) - since) / (5 * SECOND)) * 5 * SECOND
}

/**
 * Returns when a pod's deletion was requested. `deletionTimestamp` is the end of the grace period,
 * so the grace period is subtracted.
 */
function deletedAt({ metadata }: Pod, facts: Facts): number {
  const end = microsOf(metadata.deletionTimestamp, facts.lab.epochMs)
  if (end === undefined) return facts.now
  return placedWithin(end - (metadata.deletionGracePeriodSeconds ?? 0) * SECOND, facts.now)
}

function isOver({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}

function reasonOf(pod: Pod, { tables }: Facts): Loss['reason'] {
  const target = pod.status?.conditions?.find(({ type }) => type === 'DisruptionTarget')
  const known = BY_CONDITION[target?.reason ?? '']
  if (known) return known
  return tables.nodes.get(pod.spec?.nodeName ?? '') ? 'deleted' : 'node-gone'
}

/** Returns the pods that the same workloads created after the loss, at most one per lost pod. */
function replacementsOf({ lost, since }: OpenLoss, facts: Facts): readonly Pod[] {
  const counts = new Map<string, number>()
  for (const { workload } of lost.values()) {
    if (workload) counts.set(workload, (counts.get(workload) ?? 0) + 1)
  }
  const from = Math.floor(since / SECOND) * SECOND
  const uids = new Set([...lost.values()].map(({ pod }) => pod.metadata.uid))
  return [...counts].flatMap(([workload, count]) =>
    facts
      .podsOf(workload)
      .filter(({ metadata }) => {
        const made = microsOf(metadata.creationTimestamp, facts.lab.epochMs) ?? 0
        return !metadata.deletionTimestamp && made >= from && !uids.has(metadata.uid)
      })
      .slice(0, count),
  )
}

function tell(loss: OpenLoss, facts: Facts): Telling[] {
  const { lost, topic, reason, nodes, since } = loss
  // A pod that its own controller deleted isn't lost. The SuccessfulDelete Event that shows this
  // arrives slightly later.
  for (const [key, { workload }] of lost) {
    const isSurplus = reason === 'deleted' && facts.clues.surplus.has(key)
    if (isSurplus || (workload && !isWanted(workload, facts))) lost.delete(key)
  }
  const replacements = replacementsOf(loss, facts)
  const isHopeless = replacements.length === 0 && facts.now - since > SUCCESSOR_MAX
  if (reason === 'deleted' && isHopeless) lost.clear()
  const pods = [...lost.values()]
  const [first] = pods
  if (!first) return []
  const ready = replacements.filter(isReady)
  const workloads = pods.flatMap(({ workload }) => workload ?? [])
  // Keep the loss open for two seconds: more pods may follow, and the Events that name the cause
  // may still arrive.
  const isLater = facts.now - since > 2 * SECOND
  // After a scale-down or an update, a workload may have all its desired pods without any
  // replacement.
  const isMadeUp =
    isLater && reason !== 'deleted' && workloads.every((one) => isSettled(one, facts))
  const isReplaced = ready.length >= workloads.length
  const isDone = isReplaced || isMadeUp
  loss.isDone = isDone && isLater
  const text = lossText(loss, { pods, replacements, isReplaced, isDone }, facts)
  return [
    {
      topic: isDone ? topic : `${topic} begins`,
      time: isDone && ready.length > 0 ? Math.max(since, readyTime(ready, facts)) : since,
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

const REASONS: { readonly [reason in Loss['reason']]: string } = {
  silent: 'Replaced',
  evicted: 'Evicted',
  preempted: 'Preempted',
  'node-gone': 'Replaced',
  deleted: 'Replaced',
}

const TABLES: { readonly [kind: string]: Followed | undefined } = {
  Deployment: 'deployments',
  StatefulSet: 'statefulSets',
  DaemonSet: 'daemonSets',
  ReplicaSet: 'replicaSets',
  Job: 'jobs',
}

function objectOf(workload: string, { tables }: Facts): KubeObject | undefined {
  const [kind = '', key = ''] = workload.split(' ')
  const table = TABLES[kind]
  return table && tables[table].get(key)
}

/**
 * Returns whether the workload still exists and isn't being deleted, so that it can replace its
 * pods.
 */
function isWanted(workload: string, facts: Facts): boolean {
  const found = objectOf(workload, facts)
  return found !== undefined && !found.metadata.deletionTimestamp
}

function isSettled(workload: string, facts: Facts): boolean {
  const found = objectOf(workload, facts)
  return found?.kind === 'Deployment' && standingOf(found as Deployment).isSettled
}
