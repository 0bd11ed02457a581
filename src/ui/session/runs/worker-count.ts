// The number of a run's workers, which differs from its spec once one is added or removed.
import type { RecordedRun } from '#engine/lab/runs/run'
import type { Session } from '../owners/session'

/** Undefined until the cluster has started. */
export const workerCountOf = ({ lab }: Session): number | undefined =>
  lab.get()?.machines.filter(({ role }) => role === 'worker').length

/** Counts without a replay, so the changes of the cluster autoscaler are missing. */
export function recordedWorkerCount({ spec, state }: RecordedRun): number {
  const added = state?.machines.filter(({ addedBy }) => addedBy).length ?? 0
  const removed = state?.machines.filter(({ isRemoved }) => isRemoved).length ?? 0
  return Math.max(0, spec.workers + added - removed)
}
