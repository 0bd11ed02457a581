// The resources of the cgroups of a pod and its containers. The kubelet's `ResourceConfigForPod`.
import type {
  Container,
  Pod,
  PodStatus,
  ResourceRequirements,
} from '../../../api/generated/core-v1'
import {
  formatQuantity,
  mustQuantity,
  quantityMilliValue,
  quantityValue,
} from '../../../api/machinery/quantity'
import { podAmounts } from '../../../api/workloads/pod-resources'
import type { ContainerLimits } from '../../runtime/cri'
import { containersOf, initContainersOf } from '../pod-view'

const none = {}

const millisOf = (amount: string | number | undefined) =>
  amount === undefined ? undefined : quantityMilliValue(mustQuantity(amount))

function toRuntimeUnits({ requests, limits }: ResourceRequirements): ContainerLimits {
  const memory = limits?.memory
  return {
    memoryLimitBytes: memory === undefined ? undefined : quantityValue(mustQuantity(memory)),
    cpuLimitMillis: millisOf(limits?.cpu),
    cpuRequestMillis: millisOf(requests?.cpu),
  }
}

/** Returns the settings of a container's cgroup. A missing limit is the pod-level one. */
export function limitsOf({ spec }: Pod, { resources }: Container): ContainerLimits {
  const limits = { ...spec.resources?.limits, ...resources?.limits }
  return toRuntimeUnits({ requests: resources?.requests, limits })
}

export function podLimitsOf(pod: Pod): ContainerLimits {
  return hasResources(pod) ? toRuntimeUnits(cgroupResources(pod)) : none
}

function hasResources(pod: Pod): boolean {
  const isSet = ({ resources }: Container) => resources?.requests ?? resources?.limits
  if (pod.spec.resources ?? pod.spec.overhead) return true
  return containersOf(pod).some(isSet) || initContainersOf(pod).some(isSet)
}

/** Returns a pod's totals of the selected resources. Undefined if there are none. */
function totalsOf({ spec }: Pod, kind: 'requests' | 'limits', names?: readonly string[]) {
  const totals = [...podAmounts(spec, kind)]
    .filter(([name]) => names?.includes(name) ?? true)
    .map(([name, amount]) => [name, formatQuantity(amount)] as const)
  return totals.length > 0 ? Object.fromEntries(totals) : undefined
}

/** A pod's cgroup has a limit only if the pod itself or each of its containers has one. */
function cgroupResources(pod: Pod): ResourceRequirements {
  const names = ['cpu', 'memory']
  const containers = [...initContainersOf(pod), ...containersOf(pod)]
  const limited = names.filter((name) => {
    const hasLimit = ({ resources }: Pick<Container, 'resources'>) =>
      millisOf(resources?.limits?.[name])
    return hasLimit(pod.spec) || containers.every(hasLimit)
  })
  return { limits: totalsOf(pod, 'limits', limited), requests: totalsOf(pod, 'requests', names) }
}

const noTotals = { resources: none }

/** Returns the totals in a pod's status. The kubelet's `convertToAPIPodLevelResourcesStatus`. */
export function statusTotals(
  pod: Pod,
  phase: string,
): Pick<PodStatus, 'allocatedResources' | 'resources'> {
  if (!hasResources(pod)) return noTotals
  const allocatedResources = totalsOf(pod, 'requests')
  const { limits, requests } =
    phase === 'Running'
      ? cgroupResources(pod)
      : { limits: totalsOf(pod, 'limits'), requests: allocatedResources }
  return {
    allocatedResources,
    resources: { ...(limits && { limits }), ...(requests && { requests }) },
  }
}
