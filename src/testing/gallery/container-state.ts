import type { ContainerState, Pod } from '../../api/generated/core-v1'

const firstContainerStatus = (pod: Pod | undefined) => pod?.status.containerStatuses?.[0]

/** Returns the last termination state of a pod's first container. Undefined if it has none. */
export const lastTermination = (pod: Pod | undefined): ContainerState['terminated'] =>
  firstContainerStatus(pod)?.lastState?.terminated

export const waitingState = (pod: Pod | undefined): ContainerState['waiting'] =>
  firstContainerStatus(pod)?.state?.waiting

export const restartCount = (pod: Pod | undefined): number =>
  firstContainerStatus(pod)?.restartCount ?? 0
