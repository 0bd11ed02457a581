// The resources that a pod holds during an in-place resize: the option `UseStatusResources` of
// `PodRequests` and `PodLimits` in k8s.io/component-helpers.
import type { Container, Pod, PodSpec, ResourceRequirements } from '../generated/core-v1'
import { compareQuantity, mustQuantity } from '../machinery/quantity'
import { semanticEqual } from '../machinery/semantic-equal'

type ResourceList = ResourceRequirements['requests']

/**
 * Returns a pod's spec with the larger of the resources that it asks for and those that it still
 * has. An infeasible resize doesn't count. Returns the spec itself if they agree.
 */
export function reservedSpec({ metadata, spec, status }: Pod): PodSpec {
  if ((metadata.generation ?? 1) <= 1 || !status) return spec
  const statuses = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])]
  const isInfeasible = status.conditions?.some(
    ({ type, reason }) => type === 'PodResizePending' && reason === 'Infeasible',
  )
  let isResizing = false
  const reserve = (container: Container): Container => {
    const { resources: actual, allocatedResources } =
      statuses.find(({ name }) => name === container.name) ?? {}
    if (!actual) return container
    const desired = isInfeasible ? undefined : container.resources
    const requests = largest(desired?.requests, actual.requests, allocatedResources)
    const resources = {
      ...container.resources,
      requests,
      limits: largest(desired?.limits, actual.limits),
    }
    isResizing ||= !semanticEqual(resources, container.resources)
    return { ...container, resources }
  }
  const containers = spec.containers.map(reserve)
  const initContainers = spec.initContainers?.map(reserve)
  const desired = spec.resources?.requests
  const allocated = withAmountsOf(desired, status.allocatedResources)
  const requests = largest(isInfeasible ? undefined : desired, allocated)
  if (!isResizing && semanticEqual(requests, desired)) return spec
  const resources = spec.resources && { ...spec.resources, requests }
  return { ...spec, containers, initContainers, resources }
}

/** Returns a list in which each resource has the amount that `source` has for it, if any. */
export function withAmountsOf(list: ResourceList, source: ResourceList): ResourceList {
  const entries = Object.entries(list ?? {}).map(([name, own]) => [name, source?.[name] ?? own])
  return list && Object.fromEntries(entries)
}

function largest(...lists: readonly ResourceList[]): ResourceList {
  const amounts = new Map<string, string>()
  for (const [name, amount] of lists.flatMap((list) => Object.entries(list ?? {}))) {
    const before = amounts.get(name)
    const isLarger =
      before === undefined || compareQuantity(mustQuantity(amount), mustQuantity(before)) > 0
    if (isLarger) amounts.set(name, String(amount))
  }
  return amounts.size > 0 ? Object.fromEntries(amounts) : undefined
}
