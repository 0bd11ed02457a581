// Discovery for API servers before v1.30, which lack version 2 of aggregated discovery. client-go's
// `fetchGroupVersionResources`.
import type { Discovery } from '#engine/client/discovery'
import type { ApiRequest, ApiResponse } from '#engine/client/request'

type Send = (request: ApiRequest) => Promise<ApiResponse>
type DiscoveredVersion = Discovery['items'][number]['versions'][number]

/** The unaggregated response to `/api` (`versions`) or `/apis` (`groups`). */
interface GroupList {
  readonly versions?: readonly string[]
  readonly groups?: readonly {
    readonly name: string
    /** The group's versions, most preferred first. */
    readonly versions: readonly { readonly version: string }[]
  }[]
}

interface ResourceList {
  readonly resources?: readonly {
    /** The resource, or a subresource such as `deployments/scale`. */
    readonly name: string
    readonly singularName: string
    readonly kind: string
    readonly namespaced: boolean
    readonly verbs: readonly string[]
    readonly shortNames?: readonly string[]
    readonly categories?: readonly string[]
  }[]
}

/** Sends a request for `/api` or `/apis`, and returns the response in the aggregated format. */
export async function discover(send: Send, request: ApiRequest): Promise<ApiResponse> {
  const response = await send(request)
  const { versions, groups } = (response.body ?? {}) as GroupList
  const listed = versions
    ? [{ name: '', versions: versions.map((version) => ({ version })) }]
    : groups
  if (response.status !== 200 || !listed) return response
  const items = await Promise.all(
    listed.map(async ({ name, versions }) => ({
      metadata: { name },
      versions: await Promise.all(
        versions.map(({ version }) => discoverVersion(send, name, version)),
      ),
    })),
  )
  return { ...response, body: { items } satisfies Discovery }
}

async function discoverVersion(
  send: Send,
  group: string,
  version: string,
): Promise<DiscoveredVersion> {
  const path = group === '' ? `/api/${version}` : `/apis/${group}/${version}`
  const { status, body } = await send({ method: 'GET', path })
  if (status !== 200) return { version, freshness: 'Stale' }
  const all = (body as ResourceList | undefined)?.resources ?? []
  const resources = all
    .filter(({ name }) => !name.includes('/'))
    .map(({ name, singularName, kind, namespaced, ...names }) => ({
      ...names,
      resource: name,
      singularResource: singularName,
      responseKind: { kind },
      scope: namespaced ? ('Namespaced' as const) : ('Cluster' as const),
      subresources: all
        .filter((other) => other.name.startsWith(`${name}/`))
        .map((other) => ({ subresource: other.name.slice(name.length + 1) })),
    }))
  return { version, resources }
}
