import type { Container, ContainerStatus, Pod, PodSpec } from '../generated/core-v1'

/** A pod's init, regular and ephemeral containers, in the order of Kubernetes' `VisitContainers`. */
export function containersOf(spec: PodSpec): readonly Container[] {
  const { initContainers = [], containers = [], ephemeralContainers = [] } = spec
  return [...initContainers, ...containers, ...ephemeralContainers]
}

/** The statuses of a pod's init containers, and then those of its regular containers. */
export function containerStatusesOf({ status }: Pod): readonly ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
}
