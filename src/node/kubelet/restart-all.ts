import type {
  ContainerStatus as ApiContainerStatus,
  Container,
  PodStatus,
} from '../../api/generated/core-v1'
import { findRestartRule, restartAllContainers } from '../../api/machinery/container-restart'
import { containersOf, initContainersOf, latestContainer, type PodView } from './pod-view'

/** A container's end can call for all containers of its pod to begin anew, in the same sandbox. */
export const restartingAll = 'RestartingAllContainers'
export const restartingCondition = 'AllContainersRestarting'

const message = 'The container is removed because RestartAllContainers in place'

const everyContainer = ({ pod }: PodView): readonly Container[] => [
  ...initContainersOf(pod),
  ...containersOf(pod),
]

/** Something has ended so, and what it left has not been removed yet. */
export function restartsAll(view: PodView): boolean {
  if (view.pod.metadata.deletionTimestamp !== undefined) return false
  return everyContainer(view).some((container) => {
    if (!container.restartPolicyRules) return false
    const status = latestContainer(view.runtime, container.name)
    return (
      status?.state === 'exited' &&
      findRestartRule(container, status.exitCode)?.action === restartAllContainers
    )
  })
}

/** The status of a container that was removed for it; undefined when that is not why it is missing. */
export function removedStatus(
  previous: PodStatus | undefined,
  reported: ApiContainerStatus | undefined,
): Pick<ApiContainerStatus, 'state' | 'lastState' | 'restartCount'> | undefined {
  const condition = previous?.conditions?.find(({ type }) => type === restartingCondition)
  if (condition?.status !== 'True' || !reported || reported.state?.waiting) return undefined
  return {
    state: { waiting: { reason: restartingAll, message } },
    lastState: { terminated: { reason: restartingAll, message, exitCode: 137 } },
    restartCount: reported.restartCount + 1,
  }
}
