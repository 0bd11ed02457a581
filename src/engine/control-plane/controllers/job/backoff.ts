import type { ContainerStatus, Pod } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import { parseTime } from '../../../api/machinery/time'
import { type Micros, minutes, seconds } from '../../../sim/time'

const backoffFirst: Micros = seconds(10)
const backoffMax: Micros = minutes(10)

/**
 * The number of a Job's pod failures since its last success, and the time of the last failure in
 * microseconds since 1970. Upstream's `backoffRecord`.
 */
export interface BackoffRecord {
  readonly count: number
  readonly last: Micros
}

export const noFailures: BackoffRecord = { count: 0, last: 0 }

/**
 * Adds newly finished pods to a Job's backoff record. A success resets the record, so that only
 * later failures count.
 */
export function withFinishedPods(
  before: BackoffRecord,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): BackoffRecord {
  const failureTimes = failed.map(podFinishTime)
  if (succeeded.length === 0) {
    return failureTimes.length === 0
      ? before
      : { count: before.count + failureTimes.length, last: Math.max(...failureTimes) }
  }
  const success = Math.max(...succeeded.map(podFinishTime))
  const since = failureTimes.filter((end) => end > success)
  return since.length === 0 ? noFailures : { count: since.length, last: Math.max(...since) }
}

/**
 * Returns how long a Job must still wait before it replaces a failed pod. The delay doubles with
 * every failure.
 */
export function backoffLeft({ count, last }: BackoffRecord, wall: Micros): Micros {
  if (count === 0) return 0
  const wait = Math.min(backoffFirst * 2 ** Math.min(count - 1, 20), backoffMax)
  return Math.max(0, last + wait - wall)
}

/**
 * Returns when a pod finished. Uses the first available of: when its last container terminated,
 * when it became unready, when it was deleted, and when it was created.
 */
export function podFinishTime(pod: Pod): Micros {
  const { creationTimestamp, deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata
  const ready = readyCondition(pod)
  const deleted = parseTime(deletionTimestamp ?? '')
  return (
    containersFinishTime(pod) ??
    (ready?.status === 'False' ? parseTime(ready.lastTransitionTime ?? '') : undefined) ??
    (deleted !== undefined ? deleted - seconds(deletionGracePeriodSeconds) : undefined) ??
    parseTime(creationTimestamp ?? '') ??
    0
  )
}

/**
 * Returns when the last of a pod's containers terminated, including sidecars, which stop last.
 * Undefined if any has not terminated.
 */
function containersFinishTime({ spec, status }: Pod): Micros | undefined {
  const isSidecar = ({ name }: ContainerStatus) =>
    spec.initContainers?.some((c) => c.name === name && c.restartPolicy === 'Always')
  const statuses = [
    ...(status?.containerStatuses ?? []),
    ...(status?.initContainerStatuses ?? []).filter(isSidecar),
  ]
  let last: Micros | undefined
  for (const { state } of statuses) {
    const end = parseTime(state?.terminated?.finishedAt ?? '')
    if (end === undefined) return undefined
    last = Math.max(last ?? end, end)
  }
  return last
}
