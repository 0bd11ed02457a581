import type { ResourceRef } from '../../api/object'
import type { ApiClient } from '../../client/api-client'
import type { Result } from '../../client/request'
import type { Task } from '../../sim/task'

/** A resource that the API server serves, in its group's preferred version. */
export interface DiscoveredResource {
  readonly ref: ResourceRef
  readonly verbs: readonly string[]
  readonly hasScale: boolean
}

interface DiscoveryList {
  readonly items: readonly {
    readonly metadata?: { readonly name?: string }
    readonly versions: readonly {
      readonly version: string
      readonly resources: readonly {
        readonly resource: string
        readonly responseKind: { readonly kind: string }
        readonly scope: string
        readonly verbs: readonly string[]
        readonly subresources?: readonly { readonly subresource: string }[]
      }[]
    }[]
  }[]
}

const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

/**
 * Lists the resources that the API server serves, without subresources, using aggregated discovery.
 * Like client-go's `ServerPreferredResources`.
 */
export function* discover(client: ApiClient): Task<Result<readonly DiscoveredResource[]>> {
  const core = yield* client.request<DiscoveryList>({ method: 'GET', path: '/api', accept })
  if (!core.ok) return core
  const groups = yield* client.request<DiscoveryList>({ method: 'GET', path: '/apis', accept })
  if (!groups.ok) return groups
  return { ok: true, value: [core.value, groups.value].flatMap(resourcesIn) }
}

/** Returns each resource of a discovery document once, in the first version that has it. */
function resourcesIn({ items = [] }: DiscoveryList): readonly DiscoveredResource[] {
  const found = new Map<string, DiscoveredResource>()
  for (const { metadata, versions } of items) {
    const group = metadata?.name ?? ''
    for (const { version, resources } of versions) {
      for (const { resource, responseKind, scope, verbs, subresources = [] } of resources) {
        const name = `${group}/${resource}`
        if (found.has(name)) continue
        const namespaced = scope === 'Namespaced'
        const ref = { group, version, resource, kind: responseKind.kind, namespaced }
        const hasScale = subresources.some(({ subresource }) => subresource === 'scale')
        found.set(name, { ref, verbs, hasScale })
      }
    }
  }
  return [...found.values()]
}
