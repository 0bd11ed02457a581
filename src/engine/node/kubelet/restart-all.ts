// The `RestartAllContainers` restart rule: one container's exit restarts all containers of its pod
// in the same sandbox.
import type {
  ContainerStatus as ApiContainerStatus,
  Container,
  PodStatus,
} from '../../api/generated/core-v1'
import { findRestartRule, restartAllContainers } from '../../api/workloads/container-restart'
import { containersOf, initContainersOf, type KubeletPod, latestContainer } from './pod-view'

/**
 * The waiting and termination reason of a container that was removed by a `RestartAllContainers`
 * rule.
 */
export const restartingAllReason = 'RestartingAllContainers'
export const restartingCondition = 'AllContainersRestarting'

const message = 'The container is removed because RestartAllContainers in place'

const everyContainer = ({ pod }: KubeletPod): readonly Container[] => [
  ...initContainersOf(pod),
  ...containersOf(pod),
]

/**
 * Whether a container has exited with a code that matches a `RestartAllContainers` rule, and has
 * not been removed yet.
 */
export function shouldRestartAll(view: KubeletPod): boolean {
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

/**
 * Returns the status of a container that a `RestartAllContainers` rule removed. Undefined if it is
 * missing for another reason.
 */
export function removedStatus(
  previous: PodStatus | undefined,
  reported: ApiContainerStatus | undefined,
): Pick<ApiContainerStatus, 'state' | 'lastState' | 'restartCount'> | undefined {
  const condition = previous?.conditions?.find(({ type }) => type === restartingCondition)
  if (condition?.status !== 'True' || !reported || reported.state?.waiting) return undefined
  return {
    state: { waiting: { reason: restartingAllReason, message } },
    lastState: { terminated: { reason: restartingAllReason, message, exitCode: 137 } },
    restartCount: reported.restartCount + 1,
  }
}
