// Infers from a watch event which component of a real cluster made the write, and with which verb.
import type { Job } from '../../api/generated/batch-v1'
import type { Pod } from '../../api/generated/core-v1'
import type { ManagedFieldsEntry } from '../../api/generated/meta-v1'
import { findCondition } from '../../api/machinery/conditions'
import { controllerOf, type KubeObject } from '../../api/object'
import type { WriteVerb } from '../../client/causes'
import type { Context } from '../captions/context'
import { hasLatestTemplate } from '../captions/latest-template'
import { unknownActor } from '../captions/narrator'
import { type RollingWorkload, workloadProgress } from '../captions/workload-progress'

export interface Writer {
  /** The component's name in the simulator's cause record, or `unknownActor`. */
  readonly actor: string
  readonly verb: WriteVerb
}

interface WatchedWrite {
  readonly before: KubeObject | undefined
  readonly after: KubeObject | undefined
  /** The write's entry in `managedFields`. Undefined if it is unknown. */
  readonly entry: ManagedFieldsEntry | undefined
}

/** The deleter of a pod, by the reason of its DisruptionTarget condition. */
const disruptors: ReadonlyMap<string, Writer> = new Map<string, Writer>([
  ['EvictionByEvictionAPI', { actor: unknownActor, verb: 'evict' }],
  ['PreemptionByScheduler', { actor: 'kube-scheduler', verb: 'delete' }],
  ['DeletionByTaintManager', { actor: 'taint-eviction-controller', verb: 'delete' }],
  ['DeletionByPodGC', { actor: 'pod-garbage-collector-controller', verb: 'delete' }],
])

/** Returns the deleter that a pod's DisruptionTarget condition names. Undefined if it names none. */
export function disruptorOf(pod: Pod): Writer | undefined {
  const condition = findCondition(pod, 'DisruptionTarget')
  return condition?.status === 'True' ? disruptors.get(condition.reason ?? '') : undefined
}

/** Returns the name of the controller that manages the dependents of a kind's objects. */
export function controllerNameOf(kind: string): string {
  return kind === 'Service' ? 'endpointslice-controller' : `${kind.toLowerCase()}-controller`
}

export function inferWriter({ before, after, entry }: WatchedWrite, context: Context): Writer {
  if (!before) return { actor: creatorOf(after as KubeObject), verb: 'create' }
  const isDeletion =
    !after || (!!after.metadata.deletionTimestamp && !before.metadata.deletionTimestamp)
  if (isDeletion && before.kind === 'Pod') return deleterOf((after ?? before) as Pod, context)
  if (isDeletion) return { actor: unknownActor, verb: 'delete' }
  // No other controller of the controller manager writes to the `scale` subresource.
  const isAutoscaled = entry?.subresource === 'scale' && entry.manager === 'kube-controller-manager'
  return { actor: isAutoscaled ? 'horizontal-pod-autoscaler' : unknownActor, verb: 'update' }
}

/** Whether a Job has a CronJob as its owner only because `kubectl create job --from` copied it. */
export function isManualRun({ metadata }: KubeObject): boolean {
  return metadata.annotations?.['cronjob.kubernetes.io/instantiate'] === 'manual'
}

function creatorOf(object: KubeObject): string {
  const owner = controllerOf(object)
  return owner && !isManualRun(object) ? controllerNameOf(owner.kind) : unknownActor
}

/** A deletion leaves no field manager, so the deleter is inferred from the pod's conditions and its owner's state. */
function deleterOf(pod: Pod, context: Context): Writer {
  const owner = controllerOf(pod)
  const isSurplus = owner !== undefined && !isStillWanted(pod, context)
  const actor = isSurplus ? controllerNameOf(owner.kind) : unknownActor
  return disruptorOf(pod) ?? { actor, verb: 'delete' }
}

/** Whether a pod's owner has no reason to delete it. False if the owner isn't visible. */
function isStillWanted(pod: Pod, context: Context): boolean {
  const { kind, name } = controllerOf(pod) ?? {}
  const owner = context.index.get(`${kind} ${pod.metadata.namespace}/${name}`)
  if (!owner || owner.metadata.deletionTimestamp) return false
  if (kind === 'Job') {
    const { spec, status } = owner as Job
    return !spec?.suspend && !status?.conditions?.some((one) => one.status === 'True')
  }
  if (kind !== 'ReplicaSet' && kind !== 'StatefulSet' && kind !== 'DaemonSet') return false
  const { isObserved, total, desired } = workloadProgress(owner as RollingWorkload)
  if (!isObserved || total > desired) return false
  return kind === 'ReplicaSet' || hasLatestTemplate(pod, owner as RollingWorkload, context)
}
