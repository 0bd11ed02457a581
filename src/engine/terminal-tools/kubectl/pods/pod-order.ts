// Orders the pods of a workload or a Service, with the one that kubectl uses first.
import type { ContainerStatus, Pod } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import { parseTime } from '../../../api/machinery/time'

export const podOrders = {
  /** kubectl's `ByLogging`. It ignores deletion, and prefers restarts, which make logs informative. */
  logs: (a: Pod, b: Pod): number =>
    byUsability(a, b, 'Running') ||
    (readySince(a) ?? 0) - (readySince(b) ?? 0) ||
    byRestarts(b, a) ||
    createdAt(a) - createdAt(b),
  /** The reverse of kubectl's `ActivePods`, for `attach`, `exec` and `port-forward`. */
  attach: (a: Pod, b: Pod): number =>
    byUsability(a, b, 'Pending') ||
    deletedAt(b) - deletedAt(a) ||
    (readySince(a) ?? 0) - (readySince(b) ?? 0) ||
    byRestarts(a, b) ||
    createdAt(a) - createdAt(b),
}

const phases = ['Running', 'Unknown', 'Pending']

/** Puts scheduled, running and ready pods first. A pod that has ended counts as `endedPhase`. */
function byUsability(a: Pod, b: Pod, endedPhase: 'Running' | 'Pending'): number {
  const rank = ({ status: { phase = '' } }: Pod) =>
    phases.indexOf(phases.includes(phase) ? phase : endedPhase)
  return (
    Number(!a.spec.nodeName) - Number(!b.spec.nodeName) ||
    rank(a) - rank(b) ||
    Number(readySince(a) === undefined) - Number(readySince(b) === undefined)
  )
}

/** Puts pods with fewer restarts first. The restarts of sidecars break ties. */
const byRestarts = (a: Pod, b: Pod): number =>
  maxRestarts(a.status.containerStatuses) - maxRestarts(b.status.containerStatuses) ||
  maxRestarts(sidecarStatuses(a)) - maxRestarts(sidecarStatuses(b))

const maxRestarts = (statuses: readonly ContainerStatus[] = []) =>
  Math.max(0, ...statuses.map(({ restartCount }) => restartCount))

const sidecarStatuses = ({ spec, status }: Pod) =>
  status.initContainerStatuses?.filter(({ name }) =>
    spec.initContainers?.some((one) => one.name === name && one.restartPolicy === 'Always'),
  )

function readySince(pod: Pod): number | undefined {
  const ready = readyCondition(pod)
  return ready?.status === 'True' ? parseTime(ready.lastTransitionTime ?? '') : undefined
}

const createdAt = ({ metadata }: Pod) => parseTime(metadata.creationTimestamp ?? '') ?? 0

/** Later than any real time if the pod isn't being deleted. */
const deletedAt = ({ metadata }: Pod) =>
  parseTime(metadata.deletionTimestamp ?? '') ?? Number.MAX_SAFE_INTEGER
