// In-place pod resize. Follows the kubelet's `computePodResizeAction`.
import type { Container, Pod } from '../../api/generated/core-v1'
import { mustQuantity, quantityMilliValue, quantityValue } from '../../api/machinery/quantity'
import type { ContainerLimits, ContainerStatus, Cri } from '../runtime/cri'
import { containersOf, initContainersOf } from './pod-view'

/**
 * Returns a container's memory limit and CPU limit and request, in the runtime's units: bytes and
 * millicores.
 */
export function limitsOf({ resources }: Container): ContainerLimits {
  const { requests, limits } = resources ?? {}
  const cpu = (amount: string | number | undefined) =>
    amount === undefined ? undefined : quantityMilliValue(mustQuantity(amount))
  const memory = limits?.memory
  return {
    memoryLimitBytes: memory === undefined ? undefined : quantityValue(mustQuantity(memory)),
    cpuLimitMillis: cpu(limits?.cpu),
    cpuRequestMillis: cpu(requests?.cpu),
  }
}

const resizableFields = ['memoryLimitBytes', 'cpuLimitMillis', 'cpuRequestMillis'] as const

function changedFields(container: Container, { config }: ContainerStatus): readonly string[] {
  const desired = limitsOf(container)
  return resizableFields.filter((name) => desired[name] !== config[name])
}

/** Whether a resource has changed for which the container's `resizePolicy` requires a restart. */
export function resizeNeedsRestart(container: Container, status: ContainerStatus): boolean {
  const restarting = container.resizePolicy?.filter(
    (policy) => policy.restartPolicy === 'RestartContainer',
  )
  if (!restarting?.length) return false
  const differs = changedFields(container, status)
  return restarting.some(({ resourceName }) =>
    differs.some((name) => name.startsWith(resourceName)),
  )
}

/**
 * Applies the pod's current resources to running containers that can be resized without a restart.
 */
export function resizeInPlace(cri: Cri, pod: Pod): void {
  for (const status of cri.pod(pod.metadata.uid ?? '').containers) {
    if (status.state !== 'running') continue
    const all = [...initContainersOf(pod), ...containersOf(pod)]
    const container = all.find(({ name }) => name === status.config.name)
    if (!container || changedFields(container, status).length === 0) continue
    if (!resizeNeedsRestart(container, status)) cri.updateContainer(status.id, limitsOf(container))
  }
}
