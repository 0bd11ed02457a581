import type { ContainerState, Pod } from '../../api/generated/core-v1'

const first = (pod: Pod | undefined) => pod?.status.containerStatuses?.[0]

/** Returns the last termination state of a pod's first container. Undefined if it has none. */
export const lastEnd = (pod: Pod | undefined): ContainerState['terminated'] =>
  first(pod)?.lastState?.terminated

export const waiting = (pod: Pod | undefined): ContainerState['waiting'] =>
  first(pod)?.state?.waiting

export const restarts = (pod: Pod | undefined): number => first(pod)?.restartCount ?? 0
