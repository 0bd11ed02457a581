// The `oom_score_adj` of a container, which makes the kernel's OOM killer respect the QoS classes.
// The kubelet's `GetContainerOOMScoreAdjust`.

import type { Container, Pod } from '../../../api/generated/core-v1'
import { qosClass } from '../../../api/kinds/pod/qos'
import { mustQuantity, quantityValue } from '../../../api/machinery/quantity'
import { podAmounts } from '../../../api/workloads/pod-resources'
import { containersOf, isSidecar } from '../pod-view'

const guaranteedScore = -997
const bestEffortScore = 1000

export function oomScoreAdj(pod: Pod, container: Container, memoryCapacity: string): number {
  if (pod.spec.priorityClassName === 'system-node-critical') return guaranteedScore
  const qos = pod.status?.qosClass ?? qosClass(pod.spec)
  if (qos !== 'Burstable') return qos === 'Guaranteed' ? guaranteedScore : bestEffortScore
  const capacity = quantityValue(mustQuantity(memoryCapacity))
  const share = unassignedBytesPerContainer(pod)
  const scoreOf = ({ resources }: Container) => {
    const request = quantityValue(mustQuantity(resources?.requests?.memory ?? 0)) + share
    return 1000 - Math.floor((1000 * request) / capacity)
  }
  // A sidecar must not be a likelier victim than the containers that it serves.
  const sidecarMax = isSidecar(container) ? Math.max(...containersOf(pod).map(scoreOf)) : 1000
  const score = Math.min(scoreOf(container), sidecarMax, bestEffortScore - 1)
  return Math.max(score, 1000 + guaranteedScore)
}

/** Divides the part of a pod-level memory request that no container requests. */
function unassignedBytesPerContainer({ spec }: Pod): number {
  const { resources, containers, initContainers = [] } = spec
  if (!resources?.requests?.memory) return 0
  const assigned = podAmounts({ containers, initContainers }, 'requests').get('memory')
  const total = quantityValue(mustQuantity(resources.requests.memory))
  return (
    (total - (assigned ? quantityValue(assigned) : 0)) / (containers.length + initContainers.length)
  )
}
