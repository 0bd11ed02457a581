import type { Service } from '#engine/api/generated/core-v1'
import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import { serviceNameLabel } from '#engine/api/networking/endpoint-slice'

export interface ServiceEndpoint {
  /** The endpoint's pod, as `namespace/name`. Empty if the endpoint doesn't refer to a pod. */
  readonly pod: string
  readonly address: string
  readonly node?: string
  readonly ready: boolean
  /** Whether the endpoint can serve requests, even if it is terminating. */
  readonly serving: boolean
  /** Whether the endpoint's pod is being deleted. */
  readonly terminating: boolean
}

/**
 * Merges EndpointSlices into one endpoint list per Service key. Each pod appears once, sorted by
 * name.
 */
export function endpointsByService(
  slices: readonly EndpointSlice[],
): ReadonlyMap<string, readonly ServiceEndpoint[]> {
  const byService = new Map<string, EndpointSlice[]>()
  for (const slice of slices) {
    const service = slice.metadata.labels?.[serviceNameLabel]
    if (!service) continue
    const key = `${slice.metadata.namespace}/${service}`
    const serviceSlices = byService.get(key)
    if (serviceSlices) serviceSlices.push(slice)
    else byService.set(key, [slice])
  }
  return new Map([...byService].map(([key, serviceSlices]) => [key, endpointsOf(serviceSlices)]))
}

interface Merged {
  readonly slices: readonly EndpointSlice[]
  readonly endpoints: readonly ServiceEndpoint[]
}

/**
 * Caches each Service's merged endpoints, keyed weakly by its first EndpointSlice. Without this
 * cache, a change to one slice takes 4.4 ms instead of 0.5 ms with 30 Services of 100 endpoints.
 */
const mergedEndpointsCache = new WeakMap<EndpointSlice, Merged>()

function endpointsOf(slices: readonly EndpointSlice[]): readonly ServiceEndpoint[] {
  const known = mergedEndpointsCache.get(slices[0]!)
  const same = known?.slices.length === slices.length
  if (known && same && slices.every((slice, i) => slice === known.slices[i])) {
    return known.endpoints
  }
  const byPod = new Map<string, ServiceEndpoint>()
  for (const slice of slices) {
    for (const endpoint of slice.endpoints ?? []) {
      const target = endpoint.targetRef?.kind === 'Pod' ? endpoint.targetRef : undefined
      const pod = target ? `${target.namespace ?? slice.metadata.namespace}/${target.name}` : ''
      const address = endpoint.addresses[0] ?? ''
      const key = `${pod} ${pod === '' ? address : ''}`
      // List a dual-stack pod once, with its IPv4 address.
      if (address.includes(':') && byPod.has(key)) continue
      byPod.set(key, {
        pod,
        address,
        node: endpoint.nodeName,
        ready: endpoint.conditions?.ready !== false,
        serving: endpoint.conditions?.serving !== false,
        terminating: endpoint.conditions?.terminating === true,
      })
    }
  }
  const inOrder = [...byPod].sort(([a], [b]) => (a < b ? -1 : 1))
  const endpoints = inOrder.map(([, endpoint]) => endpoint)
  mergedEndpointsCache.set(slices[0]!, { slices, endpoints })
  return endpoints
}

/**
 * Formats a Service's ports as a comma-separated list of `:80`, or `:80 ⇄ 30080` with a node port.
 */
export function portsText(service: Service): string {
  return (service.spec?.ports ?? [])
    .map((p) => `:${p.port}${p.nodePort ? ` ⇄ ${p.nodePort}` : ''}`)
    .join(', ')
}

/** Beside ready endpoints, terminating ones don't count, as in a workload's sockets. */
export function endpointsText(endpoints: readonly ServiceEndpoint[]): string {
  const ready = endpoints.filter((e) => e.ready).length
  const rest = endpoints.filter((e) => !e.ready && !e.terminating).length
  if (endpoints.length === 0) return 'no endpoints'
  if (ready === 0) return `0 of ${rest || endpoints.length} ready`
  return rest === 0 ? `${ready} ready` : `${ready} of ${ready + rest} ready`
}

/** Replaces `endpointsText` for a user who may not list EndpointSlices. */
export const UNKNOWN_ENDPOINTS = 'endpoints unknown'
