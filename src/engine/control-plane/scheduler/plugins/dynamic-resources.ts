import type { SchedulerPlugin } from '../framework'

/** kube-scheduler's DynamicResources plugin. Its work is done by the lazily loaded `devices`. */
export const dynamicResources: SchedulerPlugin = {
  name: 'DynamicResources',
  weight: 2,
  events: ['NodeAdd', 'NodeLabel', 'Devices'],
  filterStep({ pod }, { devices }) {
    if (!pod.spec.resourceClaims?.length) return undefined
    return devices?.filterStep(pod) ?? { reason: 'cannot allocate all claims' }
  },
  scoreStep: ({ pod }, { devices }) => pod.spec.resourceClaims && devices?.scoreStep(pod),
}
