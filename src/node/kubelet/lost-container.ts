import type {
  ContainerStatus as ApiContainerStatus,
  Pod,
  PodStatus,
} from '../../api/generated/core-v1'
import type { ContainerStatus } from '../runtime/cri'
import { restartingAll } from './restart-all'

/**
 * A container that the runtime has no record of: never started, or forgotten with the unsynced
 * writes of a machine that lost its power. What was reported last tells the two apart.
 */

const unknownReason = 'ContainerStatusUnknown'
/** Ends that were told for want of a record, with the restart that follows counted already. */
const inferred: readonly string[] = [unknownReason, restartingAll]

export function reportedContainer(
  status: PodStatus | undefined,
  name: string,
): ApiContainerStatus | undefined {
  if (!status) return undefined
  const isIt = (container: ApiContainerStatus) => container.name === name
  return status.initContainerStatuses?.find(isIt) ?? status.containerStatuses?.find(isIt)
}

/** Restart count and last state of a container without a record, as the kubelet infers them. */
export function inferredPast(
  pod: Pod,
  reported: ApiContainerStatus | undefined,
): Pick<ApiContainerStatus, 'restartCount' | 'lastState'> {
  const { restartCount = 0, lastState = {}, state } = reported ?? {}
  if (!state?.running || lastState.terminated) return { restartCount, lastState }
  const terminated = {
    reason: unknownReason,
    message:
      'The container could not be located when the pod was deleted.  The container used to be Running',
    exitCode: 137,
  }
  const restarted = pod.metadata.deletionTimestamp === undefined ? 1 : 0
  return { restartCount: restartCount + restarted, lastState: { terminated } }
}

/** The number of a container's next start, from 0. */
export function nextAttempt(
  last: ContainerStatus | undefined,
  reported: ApiContainerStatus | undefined,
): number {
  if (last) return last.config.attempt + 1
  if (!reported) return 0
  const { restartCount, state, lastState } = reported
  const ended = lastState?.terminated
  const isCounted = state?.waiting && (!ended || inferred.includes(ended.reason ?? ''))
  return isCounted ? restartCount : restartCount + 1
}
