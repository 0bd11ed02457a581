// Maps resource names and kinds to API resources, like the `RESTMapper` that cli-runtime builds
// from discovery.

import type { ResourceRef } from '../api/object'
import { compareText } from '../std/go-text'

/** One version of one resource, as reported by API discovery. */
export interface ResourceVersionInfo extends ResourceRef {
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly verbs: readonly string[]
  readonly subresources: readonly string[]
  /** Whether this is the most preferred of the group's versions that have the resource. */
  readonly isPreferred: boolean
}

/**
 * The aggregated discovery response, requested with `Accept:
 * application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList`.
 */
export interface Discovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string }
    readonly versions: readonly {
      readonly version: string
      readonly freshness?: string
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

export const discoveryMediaType =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json'

export function resourcesOf({ items }: Discovery): readonly ResourceVersionInfo[] {
  return items.flatMap(({ metadata, versions }) =>
    versions.flatMap(({ version, resources = [] }, index) =>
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
        isPreferred: !versions
          .slice(0, index)
          .some((other) => other.resources?.some(({ resource }) => resource === found.resource)),
      })),
    ),
  )
}

/** The group versions, such as `metrics.k8s.io/v1beta1`, whose API server is unavailable. */
export function staleVersionsOf({ items }: Discovery): readonly string[] {
  return items.flatMap(({ metadata, versions }) =>
    versions
      .filter(({ freshness }) => freshness === 'Stale')
      .map(({ version }) => `${metadata.name}/${version}`),
  )
}

/**
 * Resolves a resource type such as `po`, `Pods`, `deploy.apps` or `deployments.v1.apps`. If several
 * groups match, the first in discovery order wins. Only short names are case-sensitive. Undefined
 * if nothing matches.
 */
export function findResource(
  all: readonly ResourceVersionInfo[],
  typeName: string,
): ResourceVersionInfo | undefined {
  const short = typeName.split('.')[0] as string
  const [name = '', ...rest] = typeName.toLowerCase().split('.')
  const isNamed = ({ resource, singular, kind, shortNames }: ResourceVersionInfo) =>
    [resource, singular, kind.toLowerCase()].includes(name) || shortNames.includes(short)
  const named = all.filter(isNamed)
  if (rest.length === 0) return named.find(({ isPreferred }) => isPreferred) ?? named[0]
  const group = rest.join('.')
  const [version, ...groupRest] = rest
  return (
    (groupRest.length > 0
      ? named.find(
          (resource) => resource.version === version && resource.group === groupRest.join('.'),
        )
      : undefined) ??
    named.find((resource) => resource.group === group && resource.isPreferred) ??
    named.find((resource) => resource.group.startsWith(group) && resource.isPreferred)
  )
}

/**
 * Returns the resource for a manifest's `apiVersion` and `kind`. Undefined if the server doesn't
 * serve that kind in that version.
 */
export function findKind(
  all: readonly ResourceVersionInfo[],
  apiVersion: string,
  kind: string,
): ResourceVersionInfo | undefined {
  return all.find((resource) => resource.kind === kind && groupVersionOf(resource) === apiVersion)
}

export const groupVersionOf = ({ group, version }: ResourceRef) =>
  group === '' ? version : `${group}/${version}`

/**
 * Returns the group-qualified resource name that kubectl's messages use: `pods`,
 * `deployments.apps`.
 */
export const fullName = ({ group, resource }: ResourceRef) =>
  group === '' ? resource : `${resource}.${group}`

/** Returns the group-qualified, lowercase kind: `pod`, `deployment.apps`. */
export const fullKind = ({ group, kind }: ResourceRef) =>
  `${kind.toLowerCase()}${group === '' ? '' : `.${group}`}`

/** Formats an object's name as `-o name` does: `pod/web`, `deployment.apps/web`. */
export const nameOf = (ref: ResourceRef, name: string) => `${fullKind(ref)}/${name}`

/**
 * Returns the resources of a category such as `all`, in their preferred versions and sorted by
 * group.
 */
export function inCategory(
  all: readonly ResourceVersionInfo[],
  category: string,
): readonly ResourceVersionInfo[] {
  const found = all.filter(
    ({ categories, isPreferred }) => isPreferred && categories.includes(category),
  )
  return found.toSorted((a, b) => compareText(a.group, b.group))
}
