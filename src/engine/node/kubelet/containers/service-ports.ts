import type { Container, Pod } from '../../../api/generated/core-v1'
import type { PodContext } from '../pod-context'

/**
 * Returns the target ports of a pod's Services that no container declares, if a guessed server in
 * `container` should listen on them. A `containerPort` is only a note, so it may be the wrong one.
 */
export function undeclaredServicePorts(
  { options, serviceEnvironments }: PodContext,
  pod: Pod,
  container: Container,
): readonly number[] {
  const { containers, initContainers = [] } = pod.spec
  if (!container.ports && containers.length === 1) return serviceEnvironments.targetPortsOf(pod)
  const isStandIn = (one: Container) => options.isStandIn?.(pod, one)
  if (containers.find(isStandIn)?.name !== container.name) return []
  // The port may belong to a known program that declares none, such as an nginx in front.
  if (containers.some((one) => !one.ports && !isStandIn(one))) return []
  const declared = [...containers, ...initContainers].flatMap(({ ports = [] }) => ports)
  return serviceEnvironments
    .targetPortsOf(pod)
    .filter((port) => !declared.some(({ containerPort }) => containerPort === port))
}
