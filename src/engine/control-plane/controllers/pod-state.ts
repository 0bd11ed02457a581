// Helpers for the phase, conditions and availability of pods. Upstream's pkg/api/v1/pod.
import type { Pod, PodCondition } from '../../api/generated/core-v1'
import { readyCondition } from '../../api/machinery/conditions'
import { parseTime } from '../../api/machinery/time'
import { isPodTerminal } from '../../api/workloads/pod-phase'
import { type Micros, seconds } from '../../sim/time'

/** The taint with which an administrator declares that a node's pods are not running. */
export const outOfServiceTaint = 'node.kubernetes.io/out-of-service'

/** Whether the pod is being deleted and has not reached a terminal phase. */
export function isPodTerminating(pod: Pod): boolean {
  return !isPodTerminal(pod) && pod.metadata.deletionTimestamp !== undefined
}

/** Returns when the pod became ready, in microseconds since 1970. Undefined if it is not ready. */
export function readySince(pod: Pod): Micros | undefined {
  const ready = readyCondition(pod)
  if (ready?.status !== 'True') return undefined
  return parseTime(ready.lastTransitionTime ?? '') ?? 0
}

/** Whether the pod has been ready for at least `minReadySeconds`. */
export function isPodAvailable(pod: Pod, minReadySeconds: number, now: Micros): boolean {
  const since = readySince(pod)
  if (since === undefined) return false
  return minReadySeconds === 0 || (since > 0 && since + seconds(minReadySeconds) <= now)
}

/**
 * Returns the time until a ready pod becomes available. Undefined if it is not ready or is already
 * available.
 */
function untilAvailable(pod: Pod, minReadySeconds: number, now: Micros): Micros | undefined {
  const since = readySince(pod)
  if (!since) return undefined
  const left = since + seconds(minReadySeconds) - now
  return left > 0 ? left : undefined
}

/**
 * Returns the time until the next ready pod passes `minReadySeconds` and becomes available.
 * Undefined if no pod is waiting for that.
 */
export function nextAvailability(
  pods: readonly Pod[],
  minReadySeconds: number,
  wall: Micros,
): Micros | undefined {
  if (minReadySeconds === 0) return undefined
  let next: Micros | undefined
  for (const pod of pods) {
    const left = untilAvailable(pod, minReadySeconds, wall)
    if (left !== undefined && (next === undefined || left < next)) next = left
  }
  return next
}

/**
 * Returns the highest restart count among the pod's containers, and the highest among its sidecars.
 */
export function maxRestarts({ spec, status }: Pod): { containers: number; sidecars: number } {
  let containers = 0
  let sidecars = 0
  for (const { restartCount } of status?.containerStatuses ?? []) {
    containers = Math.max(containers, restartCount)
  }
  for (const { name, restartCount } of status?.initContainerStatuses ?? []) {
    const container = spec.initContainers?.find((c) => c.name === name)
    if (container?.restartPolicy === 'Always') sidecars = Math.max(sidecars, restartCount)
  }
  return { containers, sidecars }
}

/**
 * Adds a pod condition, or replaces the one of the same type. The condition keeps its transition
 * time if its status is unchanged.
 */
export function withPodCondition(
  conditions: readonly PodCondition[] | undefined,
  next: PodCondition,
): readonly PodCondition[] {
  const list = conditions ?? []
  const index = list.findIndex((condition) => condition.type === next.type)
  if (index < 0) return [...list, next]
  const old = list[index] as PodCondition
  const merged =
    old.status === next.status && old.lastTransitionTime
      ? { ...next, lastTransitionTime: old.lastTransitionTime }
      : next
  return list.map((condition, i) => (i === index ? merged : condition))
}
