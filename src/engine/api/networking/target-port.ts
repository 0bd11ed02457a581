import type { Pod, ServicePort } from '../generated/core-v1'

/**
 * Resolves a Service port's `targetPort` for a pod. A name is looked up in the ports of its
 * containers and sidecars. Undefined if no port has that name.
 */
export function targetPortOf(pod: Pod, port: ServicePort): number | undefined {
  const { targetPort = port.port } = port
  if (typeof targetPort === 'number') return targetPort === 0 ? port.port : targetPort
  const protocol = port.protocol ?? 'TCP'
  const { initContainers = [], containers } = pod.spec
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always')
  for (const container of [...containers, ...sidecars]) {
    for (const candidate of container.ports ?? []) {
      if (candidate.name === targetPort && (candidate.protocol ?? 'TCP') === protocol) {
        return candidate.containerPort
      }
    }
  }
  return undefined
}
