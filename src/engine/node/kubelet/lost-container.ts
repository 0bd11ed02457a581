// Infers the status of a container that the runtime has no record of. The container either never
// started, or its record was lost with unsynced writes in a power loss; the last reported status
// distinguishes the two. Part of the kubelet's `convertToAPIContainerStatuses`.
import type {
  ContainerStatus as ApiContainerStatus,
  Pod,
  PodStatus,
} from '../../api/generated/core-v1'
import type { ContainerStatus } from '../runtime/cri'
import { restartingAllReason } from './restart-all'

/** The termination reason for a container that was running and has no runtime record. */

const unknownReason = 'ContainerStatusUnknown'
/**
 * Termination reasons that the kubelet infers without a runtime record. `restartCount` already
 * includes the restart that follows them.
 */
const inferredReasons: readonly string[] = [unknownReason, restartingAllReason]

/** The state of a container that was still waiting when its pod failed. See `TerminatePod`. */
const neverStarted = {
  terminated: {
    reason: unknownReason,
    message: 'The container could not be located when the pod was terminated',
    exitCode: 137,
  },
}

/**
 * Ends the containers that still wait when their pod has stopped, except those whose turn hadn't come.
 * The status manager's `TerminatePod`.
 */
export function endWaitingContainers(status: PodStatus): PodStatus {
  const { initContainerStatuses: inits, containerStatuses: mains, conditions } = status
  const end = (one: ApiContainerStatus) =>
    one.state?.waiting ? { ...one, state: neverStarted } : one
  const hasBegun = ({ state, lastState }: ApiContainerStatus) =>
    !state?.waiting || lastState?.terminated
  const reached = Math.max(0, inits?.findLastIndex(hasBegun) ?? 0)
  const isInitialized = conditions?.some(
    (one) => one.type === 'Initialized' && one.status === 'True',
  )
  return {
    ...status,
    initContainerStatuses: inits?.map((one, index) => (index <= reached ? end(one) : one)),
    containerStatuses: isInitialized ? mains?.map(end) : mains,
  }
}

/** Returns the end of a container's previous run from the last status, as v1.36 does without its record. */
export function reportedLastState(
  reported: ApiContainerStatus | undefined,
  id: string,
): ApiContainerStatus['lastState'] {
  const isEarlierRun = reported?.state?.terminated && !reported.containerID?.endsWith(`://${id}`)
  return isEarlierRun ? reported.state : reported?.lastState
}

export function reportedContainer(
  status: PodStatus | undefined,
  name: string,
): ApiContainerStatus | undefined {
  if (!status) return undefined
  const hasName = (container: ApiContainerStatus) => container.name === name
  return status.initContainerStatuses?.find(hasName) ?? status.containerStatuses?.find(hasName)
}

/**
 * Infers the restart count and last state of a container without a runtime record from its last
 * reported status.
 */
export function inferHistory(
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

/** Returns the attempt number for a container's next start, counting from 0. */
export function nextAttempt(
  last: ContainerStatus | undefined,
  reported: ApiContainerStatus | undefined,
): number {
  if (last) return last.config.attempt + 1
  if (!reported) return 0
  const { restartCount, state, lastState } = reported
  const ended = lastState?.terminated
  const isCounted = state?.waiting && (!ended || inferredReasons.includes(ended.reason ?? ''))
  return isCounted ? restartCount : restartCount + 1
}
