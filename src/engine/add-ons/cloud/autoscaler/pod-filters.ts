// Which pods the cluster autoscaler adds nodes for, and which take up room in its simulations.
import type { Pod } from '../../../api/generated/core-v1'
import { parseTime } from '../../../api/machinery/time'
import { controllerOf } from '../../../api/object'
import type { Micros } from '../../../sim/time'
import { parseGoDuration } from '../../../std/go-duration'

/** The default of --expendable-pods-priority-cutoff. */
const expendablePriorityCutoff = -10
const scaleUpDelay = 'cluster-autoscaler.kubernetes.io/pod-scale-up-delay'

/** Whether a pod's priority is so low that it neither triggers a scale-up nor keeps a node. */
export const isExpendable = ({ spec }: Pod): boolean =>
  (spec.priority ?? 0) < expendablePriorityCutoff

/** A pod's age at `now`, which is wall-clock time. */
export const ageOf = ({ metadata }: Pod, now: Micros): Micros =>
  now - (parseTime(metadata.creationTimestamp ?? '') ?? now)

/**
 * Returns the node on which a pod takes up room. A pod that has preempted others counts as running
 * on its nominated node. Undefined if the pod is unscheduled, terminated or expendable.
 */
export function allocatedNodeOf(pod: Pod): string | undefined {
  const { phase, nominatedNodeName } = pod.status
  if (phase === 'Succeeded' || phase === 'Failed' || isExpendable(pod)) return undefined
  return pod.spec.nodeName || nominatedNodeName || undefined
}

/** Whether a pod is unschedulable and may trigger a scale-up at `now`, which is wall-clock time. */
export function needsScaleUp(pod: Pod, now: Micros): boolean {
  const { metadata, spec, status } = pod
  if (spec.nodeName || status.nominatedNodeName || metadata.deletionTimestamp) return false
  if (controllerOf(pod)?.kind === 'DaemonSet') return false
  const scheduled = status.conditions?.find(({ type }) => type === 'PodScheduled')
  if (scheduled?.status !== 'False' || scheduled.reason !== 'Unschedulable') return false
  const delay = parseGoDuration(metadata.annotations?.[scaleUpDelay] ?? '0s')
  const isTooYoung = typeof delay === 'number' && delay > 0 && ageOf(pod, now) <= delay
  return !isTooYoung && !isExpendable(pod)
}
