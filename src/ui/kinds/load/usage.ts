// Compares what a pod uses with its requests and limits.
import type { Container, Pod } from '#engine/api/generated/core-v1'
import type { MetricsResult, PodMetricsUsage, Sample } from '../../session/objects/metrics-query'
import { amountsOf, memoryText } from '../machine/capacity'
import { containerViews } from '../pod/container-view'

export type Resource = keyof PodMetricsUsage

/** The usage of one resource by a container or a pod, in millicores or bytes. */
export interface ResourceUse {
  readonly resource: Resource
  readonly used: number
  /** Undefined if no container requests the resource. */
  readonly request: number | undefined
  /** Undefined unless every container has a limit. */
  readonly limit: number | undefined
}

export interface ContainerUse {
  readonly name: string
  readonly cpu: ResourceUse
  readonly memory: ResourceUse
  /** Whether the container averaged its CPU limit, which it can only do while it is throttled. */
  readonly isThrottled: boolean
}

export interface PodUse extends Omit<ContainerUse, 'name'> {
  readonly containers: readonly ContainerUse[]
}

/** The share of its CPU limit from which a container counts as throttled. */
const THROTTLED_SHARE = 0.95
/** The share of its limit, or else its request, from which a pod's memory is shown before its CPU. */
const HIGH_MEMORY_SHARE = 0.8
/** The usage from which the stage shows a resource that a pod doesn't request. */
const NOTABLE: PodMetricsUsage = { cpu: 50, memory: 256 * 1024 ** 2 }

/** Undefined without a sample of the containers that run now. */
export function podUseOf(pod: Pod, sample: Sample | undefined): PodUse | undefined {
  if (!sample) return undefined
  const containers = containerViews(pod).flatMap(({ container, startedAt }): ContainerUse[] => {
    const usage = Object.hasOwn(sample.containers, container.name)
      ? sample.containers[container.name]
      : undefined
    // An older sample is of the container's previous run, or of a deleted pod with this name.
    if (!usage || !startedAt || Date.parse(startedAt) > sample.timestampMs) return []
    return [containerUse(pod, container, usage)]
  })
  if (containers.length === 0) return undefined
  return {
    containers,
    cpu: sum(containers.map(({ cpu }) => cpu)),
    memory: sum(containers.map(({ memory }) => memory)),
    isThrottled: containers.some(({ isThrottled }) => isThrottled),
  }
}

export function containerUse(
  { status }: Pod,
  { name, resources }: Container,
  usage: PodMetricsUsage,
): ContainerUse {
  // During a resize, the status has the values that apply.
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])]
  const actual = statuses.find((one) => one.name === name)?.resources ?? resources
  const [requests, limits] = [amountsOf(actual?.requests), amountsOf(actual?.limits)]
  const use = (resource: Resource): ResourceUse => ({
    resource,
    used: usage[resource],
    request: requests[resource] || undefined,
    limit: limits[resource] || undefined,
  })
  const cpu = use('cpu')
  const isThrottled = cpu.limit !== undefined && cpu.used >= cpu.limit * THROTTLED_SHARE
  return { name, cpu, memory: use('memory'), isThrottled }
}

function sum(uses: readonly ResourceUse[]): ResourceUse {
  return uses.reduce((a, b) => ({
    resource: a.resource,
    used: a.used + b.used,
    request: (a.request ?? 0) + (b.request ?? 0) || undefined,
    limit: a.limit && b.limit && a.limit + b.limit,
  }))
}

/** Returns the resource that a pod's cell shows. Undefined for an idle pod without requests. */
export function leadingUse({ cpu, memory, isThrottled }: PodUse): ResourceUse | undefined {
  const isShown = ({ resource, used, request, limit }: ResourceUse) =>
    (request ?? limit) !== undefined || used >= NOTABLE[resource]
  const memoryBound = memory.limit ?? memory.request ?? NOTABLE.memory / HIGH_MEMORY_SHARE
  const isMemoryHigh = memory.used >= memoryBound * HIGH_MEMORY_SHARE && !isThrottled
  return (isMemoryHigh ? [memory] : [cpu, memory]).find(isShown)
}

/** The share of a limit from which usage counts as near it. */
const NEAR_LIMIT_SHARE = 0.8

/** Whether a pod uses more than it requests, or nearly its limit. */
export function isHighUse({ used, request = 0, limit }: ResourceUse): boolean {
  return used > request || (limit !== undefined && used >= limit * NEAR_LIMIT_SHARE)
}

/** Formats an amount as `kubectl top` would for CPU, `250m`, and with a unit for memory. */
export function usageText(resource: Resource, value: number): string {
  return resource === 'cpu' ? `${value}m` : memoryText(value)
}

export const RESOURCE_NAMES: { readonly [resource in Resource]: string } = {
  cpu: 'CPU',
  memory: 'Memory',
}

/** Describes a resource in full: `CPU: 250m used, 200m requested, limit 500m`. */
export function resourceUseText({ resource, used, request, limit }: ResourceUse): string {
  const requested = request ? `${usageText(resource, request)} requested` : 'no request'
  const limited = limit ? `limit ${usageText(resource, limit)}` : 'no limit'
  return `${RESOURCE_NAMES[resource]}: ${usageText(resource, used)} used, ${requested}, ${limited}`
}

/** Explains why a node or a pod has no sample. Undefined until the API has responded. */
export function noMetricsText({ state }: MetricsResult, isSimulated: boolean): string | undefined {
  switch (state) {
    case 'loading':
      return undefined
    case 'absent':
      return 'Usage is unknown until metrics-server is installed and serves the Metrics API.'
    case 'forbidden':
      return 'Usage is unknown because reading the Metrics API is forbidden.'
    case 'unavailable':
      return "Usage is unknown because the Metrics API isn't responding."
    case 'ok':
      return isSimulated
        ? 'metrics-server has no recent sample. The first takes up to two scrapes.'
        : 'The Metrics API has no recent sample.'
  }
}
