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

export interface Discovery {
  readonly resources: readonly DiscoveredResource[]
  /** The group versions, such as `metrics.k8s.io/v1beta1`, whose API server is unavailable. */
  readonly stale: readonly string[]
}

interface DiscoveryList {
  readonly items: readonly {
    readonly metadata?: { readonly name?: string }
    readonly versions: readonly {
      readonly version: string
      readonly freshness?: string
      readonly resources?: readonly {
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
export function* discover(client: ApiClient): Task<Result<Discovery>> {
  const core = yield* client.request<DiscoveryList>({ method: 'GET', path: '/api', accept })
  if (!core.ok) return core
  const groups = yield* client.request<DiscoveryList>({ method: 'GET', path: '/apis', accept })
  if (!groups.ok) return groups
  const resources = [core.value, groups.value].flatMap(resourcesIn)
  return { ok: true, value: { resources, stale: staleVersionsIn(groups.value) } }
}

/** The API group of an `apiVersion`. Empty for the core group. */
export const groupOf = (apiVersion = ''): string =>
  apiVersion.slice(0, Math.max(apiVersion.indexOf('/'), 0))

/** Finds the resource of a kind, in any version of its group. Undefined if it is not served. */
export function findKind(
  { resources }: Discovery,
  { apiVersion, kind }: { readonly apiVersion?: string; readonly kind: string },
): ResourceRef | undefined {
  const group = groupOf(apiVersion)
  return resources.find(({ ref }) => ref.kind === kind && ref.group === group)?.ref
}

function staleVersionsIn({ items = [] }: DiscoveryList): readonly string[] {
  return items.flatMap(({ metadata, versions }) =>
    versions
      .filter(({ freshness }) => freshness === 'Stale')
      .map(({ version }) => `${metadata?.name}/${version}`),
  )
}

/** Returns each resource of a discovery document once, in the first version that has it. */
function resourcesIn({ items = [] }: DiscoveryList): readonly DiscoveredResource[] {
  const found = new Map<string, DiscoveredResource>()
  for (const { metadata, versions } of items) {
    const group = metadata?.name ?? ''
    for (const { version, resources = [] } of versions) {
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
