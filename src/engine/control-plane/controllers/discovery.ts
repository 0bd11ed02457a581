import type { ResourceRef } from '../../api/object'
import type { ApiClient } from '../../client/api-client'
import {
  type Discovery as DiscoveryList,
  resourcesOf,
  staleVersionsOf,
} from '../../client/discovery'
import type { Result } from '../../client/request'
import type { Task } from '../../sim/task'

/** A resource that the API server serves, in its group's preferred version. */
export interface DiscoveredResource {
  readonly ref: ResourceRef
  readonly verbs: readonly string[]
  readonly hasScale: boolean
}

export interface ControllerDiscovery {
  readonly resources: readonly DiscoveredResource[]
  /** The group versions, such as `metrics.k8s.io/v1beta1`, whose API server is unavailable. */
  readonly stale: readonly string[]
}

const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

/**
 * Lists the resources that the API server serves, without subresources, using aggregated discovery.
 * Like client-go's `ServerPreferredResources`.
 */
export function* discover(client: ApiClient): Task<Result<ControllerDiscovery>> {
  const core = yield* client.request<DiscoveryList>({ method: 'GET', path: '/api', accept })
  if (!core.ok) return core
  const groups = yield* client.request<DiscoveryList>({ method: 'GET', path: '/apis', accept })
  if (!groups.ok) return groups
  const resources = [core.value, groups.value].flatMap(resourcesIn)
  return { ok: true, value: { resources, stale: staleVersionsOf(groups.value) } }
}

/** The API group of an `apiVersion`. Empty for the core group. */
export const groupOf = (apiVersion = ''): string =>
  apiVersion.slice(0, Math.max(apiVersion.indexOf('/'), 0))

/** Finds the resource of a kind, in any version of its group. Undefined if it is not served. */
export function findKind(
  { resources }: ControllerDiscovery,
  { apiVersion, kind }: { readonly apiVersion?: string; readonly kind: string },
): ResourceRef | undefined {
  const group = groupOf(apiVersion)
  return resources.find(({ ref }) => ref.kind === kind && ref.group === group)?.ref
}

/** Returns each resource of a discovery document once, in the first version that has it. */
function resourcesIn(list: DiscoveryList): readonly DiscoveredResource[] {
  return resourcesOf(list)
    .filter(({ isPreferred }) => isPreferred)
    .map(({ group, version, resource, kind, namespaced, verbs, subresources }) => ({
      ref: { group, version, resource, kind, namespaced },
      verbs,
      hasScale: subresources.includes('scale'),
    }))
}
