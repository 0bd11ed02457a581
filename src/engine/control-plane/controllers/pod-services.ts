import type { Pod, Service } from '../../api/generated/core-v1'
import { serviceSelects } from '../../api/networking/service-selector'
import { keyOf } from '../../api/object'
import type { Reflector } from '../../client/reflector'
import { endpointChanged, isEndpoint } from './pod-endpoints'

/**
 * Calls `enqueue` with the key of every Service whose endpoints a pod event may change. Upstream's
 * `GetServicesToUpdate`.
 */
export function enqueueServicesOfPods(
  services: Reflector<Service>,
  pods: Reflector<Pod>,
  enqueue: (key: string) => void,
): void {
  const enqueueFor = (pod: Pod) => {
    for (const service of services.byIndex('namespace', pod.metadata.namespace ?? '')) {
      if (serviceSelects(service, pod.metadata)) enqueue(keyOf(service))
    }
  }
  pods.addHandler({
    onAdd: (pod) => {
      if (isEndpoint(pod, true)) enqueueFor(pod)
    },
    onUpdate: (pod, old) => {
      if (!isEndpoint(pod, true) && !isEndpoint(old, true)) return
      if (!endpointChanged(pod, old)) return
      enqueueFor(pod)
      if (pod.metadata.labels !== old.metadata.labels) enqueueFor(old)
    },
    onDelete: (pod) => {
      if (isEndpoint(pod, true)) enqueueFor(pod)
    },
  })
}
