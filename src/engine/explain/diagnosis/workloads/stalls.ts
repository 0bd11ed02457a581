// The time limit of every wait that has no deadline, and for which no rule has found an obstacle.

import type { KubeObject } from '../../../api/object'
import { writeOf } from '../../../client/causes'
import type { Cause } from '../../../lab/diagnosis/causes'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { CauseStep } from '../../../sim/causes'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { WORKLOAD_TYPES } from '../../references/pod-template'
import type { DiagnosisContext } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { slowAmong } from '../machines/slow-machines'
import { stuck } from '../verdict'

/** A controller acts on a change within this time, unless it is in a back-off. */
const reactionTime = minutes(1)
/** A kubelet, the scheduler and a provisioner try again at least every five minutes. */
const retryTime = minutes(6)
/** The longest back-off of a controller's work queue. */
const backOffMax = seconds(1000)

const limitedCauses: readonly Cause['type'][] = [
  'reconciling',
  'retrying',
  'stopping',
  'scheduling',
  'binding',
]

/** Controllers write these kinds all the time, and a write for one workload can't end another workload's wait. */
const busyKinds = [...WORKLOAD_TYPES, 'EndpointSlice', 'Endpoints', 'HorizontalPodAutoscaler']

/** Turns `waiting` into `stuck` if the cluster has had no relevant write for longer than any retry takes. */
export function unlessStalled(
  context: DiagnosisContext,
  object: KubeObject,
  verdict: Verdict,
): Verdict {
  const { state, cause, wait, via } = verdict
  if (state !== 'waiting' || !cause) return verdict
  // A pod's wait for its volumes has its own limit.
  const isUnbound = cause.type === 'storage' && object.kind === 'PersistentVolumeClaim' && !via
  if (!isUnbound && !limitedCauses.includes(cause.type)) return verdict
  if (wait?.until !== undefined || wait?.timer) return verdict
  const createdAt = context.timeOf(object.metadata.creationTimestamp)
  const isOwn = cause.type === 'reconciling' && !via && object.kind !== 'Service'
  const changedAt = latestChange(context, isOwn ? object : undefined)
  // A back-off doubles, so it is never longer than the time for which its object has failed.
  const backOff = via ? backOffMax : Math.min(backOffMax, changedAt - createdAt)
  const limit = Math.max(backOff + reactionTime, isOwn ? reactionTime : retryTime)
  if (context.now <= changedAt + limit) return verdict
  if (controlPlaneOf(context).verdict.state !== 'ok' || slowAmong(context, () => true))
    return verdict
  const { wait: _, ...rest } = verdict
  const warning = latestWarning(context, object, verdict)
  return { ...rest, ...stuck({ type: 'stalled', warning }, undefined, warning) }
}

/**
 * Returns the time of the latest fault, repair or write. It reads the cause record, because a deletion
 * leaves no timestamp. With `subject`, it skips the workloads and pods that don't have its name.
 */
function latestChange({ machinery, now }: DiagnosisContext, subject?: KubeObject): Micros {
  if (!machinery) return now
  const { causes } = machinery
  const counts = ({ object, actor }: CauseStep) => {
    if (object?.kind === 'Node') return actor !== 'kubelet'
    if (!subject || !object || !busyKinds.includes(object.kind)) return true
    const { namespace, name } = subject.metadata
    // The names of dependents are shortened to fit into 63 characters.
    return object.namespace === namespace && object.name.startsWith(name.slice(0, 40))
  }
  let time = now
  for (let id = causes.lastId; id >= causes.firstId; id--) {
    const step = causes.step(id)
    time = step?.time ?? time
    if (!step || time < now - backOffMax - reactionTime || (writeOf(step) && counts(step))) break
  }
  return Math.max(time, machinery.disturbedAt())
}

/** Reads the Events of an object, of its ReplicaSets and of the pod that waits. */
function latestWarning(
  context: DiagnosisContext,
  object: KubeObject,
  { pod = '' }: Verdict,
): string | undefined {
  const { objects } = context
  return [object, ...objects.controlledBy('ReplicaSet', object), objects.get('Pod', pod)]
    .flatMap((one) => (one ? objects.eventsOf(one) : []))
    .filter(({ type }) => type === 'Warning')
    .sort((a, b) => context.occurredAt(a) - context.occurredAt(b))
    .at(-1)?.message
}
