import { compareText } from '../../api/machinery/go-text'
import type { ResourceRef } from '../../api/object'

/** One resource in one version, as the server tells it. */
export interface ApiResource extends ResourceRef {
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly verbs: readonly string[]
  readonly subresources: readonly string[]
  /** The server prefers this version of its group. */
  readonly isPreferred: boolean
}

/** The answer to `Accept: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList`. */
export interface Discovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string }
    readonly versions: readonly {
      readonly version: string
      readonly resources?: readonly DiscoveredResource[]
    }[]
  }[]
}

interface DiscoveredResource {
  readonly resource: string
  readonly responseKind: { readonly kind: string }
  readonly scope: 'Namespaced' | 'Cluster'
  readonly singularResource: string
  readonly verbs: readonly string[]
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
  readonly subresources?: readonly { readonly subresource: string }[]
}

export const discoveryType =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json'

export function resourcesOf({ items }: Discovery): readonly ApiResource[] {
  return items.flatMap(({ metadata, versions }) =>
    versions.flatMap(({ version, resources = [] }, at) =>
      resources.map((found) => ({
        group: metadata.name ?? '',
        version,
        resource: found.resource,
        kind: found.responseKind.kind,
        namespaced: found.scope === 'Namespaced',
        singular: found.singularResource,
        shortNames: found.shortNames ?? [],
        categories: found.categories ?? [],
        verbs: found.verbs,
        subresources: (found.subresources ?? []).map(({ subresource }) => subresource),
        isPreferred: at === 0,
      })),
    ),
  )
}

/**
 * What a user means by `po`, `Pods`, `deploy.apps` or `deployments.v1.apps`; in several groups, the
 * server's first. Capitals matter in short names alone.
 */
export function findResource(all: readonly ApiResource[], typed: string): ApiResource | undefined {
  const short = typed.split('.')[0] as string
  const [name = '', ...rest] = typed.toLowerCase().split('.')
  const isNamed = ({ resource, singular, kind, shortNames }: ApiResource) =>
    [resource, singular, kind.toLowerCase()].includes(name) || shortNames.includes(short)
  const named = all.filter(isNamed)
  if (rest.length === 0) return named.find(({ isPreferred }) => isPreferred) ?? named[0]
  const group = rest.join('.')
  const [version, ...groupRest] = rest
  return (
    (groupRest.length > 0
      ? named.find((one) => one.version === version && one.group === groupRest.join('.'))
      : undefined) ??
    named.find((one) => one.group === group && one.isPreferred) ??
    named.find((one) => one.group.startsWith(group) && one.isPreferred)
  )
}

/** Of a kind as it stands in a manifest; without a version, the preferred one. */
export function findKind(
  all: readonly ApiResource[],
  apiVersion: string,
  kind: string,
): ApiResource | undefined {
  return all.find((one) => one.kind === kind && groupVersionOf(one) === apiVersion)
}

export const groupVersionOf = ({ group, version }: ResourceRef) =>
  group === '' ? version : `${group}/${version}`

/** `pods`, `deployments.apps`: as kubectl names what it speaks of. */
export const fullName = ({ group, resource }: ResourceRef) =>
  group === '' ? resource : `${resource}.${group}`

/** `pod`, `deployment.apps`. */
export const fullKind = ({ group, kind }: ResourceRef) =>
  `${kind.toLowerCase()}${group === '' ? '' : `.${group}`}`

/** `pod/web`, `deployment.apps/web`. */
export const nameOf = (ref: ResourceRef, name: string) => `${fullKind(ref)}/${name}`

/** The resources of a category: `all`. */
export function inCategory(all: readonly ApiResource[], category: string): readonly ApiResource[] {
  const found = all.filter(
    ({ categories, isPreferred }) => isPreferred && categories.includes(category),
  )
  return found.toSorted((a, b) => compareText(a.group, b.group))
}
