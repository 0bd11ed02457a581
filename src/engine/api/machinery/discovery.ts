// The API server's discovery documents, legacy and aggregated: k8s.io/apiserver's
// `endpoints/discovery`.
import discoveryData from '../data/discovery.json' with { type: 'json' }
import { type EndpointKind, negotiate } from './negotiation'
import type { RequestInfo } from './request-info'

/** One served resource, as discovery lists it: `metav1.APIResource`. */
export interface ApiResource {
  readonly name: string
  readonly kind: string
  /**
   * The group and version of the kind, if they differ from the resource's: `autoscaling/v1` for the
   * scale subresource.
   */
  readonly group?: string
  readonly version?: string
  readonly singularName?: string
  readonly namespaced: boolean
  readonly verbs: readonly string[]
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
  readonly storageVersionHash?: string
  readonly subresources?: readonly ApiResource[]
}

export interface ApiGroupVersion {
  readonly version: string
  readonly resources: readonly ApiResource[]
  /** Whether CRDs define the version. Aggregated discovery then qualifies its kinds in full. */
  readonly isCustom?: boolean
  /** Whether the version's aggregated API server is unavailable, so its resources are unknown. */
  readonly isStale?: boolean
}

export interface ApiGroup {
  /** The group's name. The empty string is the core group. */
  readonly name: string
  /** The group's versions, with the preferred version first. */
  readonly versions: readonly ApiGroupVersion[]
}

const data = discoveryData as {
  readonly version: { readonly [key: string]: string }
  readonly groups: readonly ApiGroup[]
}

/** Every built-in group, the core group first, then in the server's order of preference. */
export const API_GROUPS: readonly ApiGroup[] = data.groups

/** The response body of `/version`. */
export const VERSION_INFO = data.version

const resources = new Map<string, ApiResource>()
for (const group of API_GROUPS) {
  for (const { version, resources: list } of group.versions) {
    for (const resource of list) {
      resources.set(`${group.name}/${version}/${resource.name}`, resource)
      for (const sub of resource.subresources ?? []) {
        resources.set(`${group.name}/${version}/${resource.name}/${sub.name}`, sub)
      }
    }
  }
}

/** Finds a built-in resource or subresource. Undefined if it is not served. */
export function findResource(
  group: string,
  version: string,
  resource: string,
  subresource = '',
): ApiResource | undefined {
  const key = `${group}/${version}/${resource}`
  return resources.get(subresource === '' ? key : `${key}/${subresource}`)
}

/**
 * Classifies a request for content negotiation. Only resources with the verb `get` can be returned
 * as a Table or as partial metadata; reviews, bindings and evictions cannot. Custom resources can.
 */
export function endpointKindOf(info: RequestInfo): EndpointKind {
  if (!info.isResource) return 'discovery'
  const found = findResource(info.group, info.version, info.resource, info.subresource)
  return !found || found.verbs.includes('get') ? 'resource' : 'plain'
}

interface DiscoveryRequest {
  readonly path: string
  readonly accept?: string
  /** The `host:port` at which clients reach this API server. */
  readonly serverAddress: string
  /** The served groups, the core group first. Defaults to all built-in groups. */
  readonly groups?: readonly ApiGroup[]
}

/**
 * The response to `/api`, `/api/v1`, `/apis`, `/apis/GROUP`, `/apis/GROUP/VERSION` or `/version`.
 * The two roots also have an aggregated form. Undefined for any other path. A trailing slash is
 * allowed.
 */
export function discoveryResponse(
  request: DiscoveryRequest,
): { readonly contentType: string; readonly body: object } | undefined {
  const parts = request.path.split('/').filter((part) => part !== '')
  const [root] = parts
  const { groups = API_GROUPS, serverAddress } = request
  if (parts.length === 1 && (root === 'api' || root === 'apis')) {
    const { aggregated } = negotiate(request.accept, 'discovery') ?? {}
    if (aggregated !== undefined) {
      const contentType = `application/json;g=apidiscovery.k8s.io;v=${aggregated};as=APIGroupDiscoveryList`
      return { contentType, body: aggregatedList(root === 'api', aggregated, groups) }
    }
  }
  const body = legacyDocument(parts, groups, serverAddress)
  return body === undefined ? undefined : { contentType: 'application/json', body }
}

function legacyDocument(
  parts: readonly string[],
  groups: readonly ApiGroup[],
  serverAddress: string,
): object | undefined {
  const [root, group, version] = parts
  if (root === 'version' && parts.length === 1) return VERSION_INFO
  if (root === 'api') {
    if (parts.length === 1) return apiVersions(serverAddress)
    return parts.length === 2 ? resourceList(API_GROUPS[0]!, group!) : undefined
  }
  if (root !== 'apis') return undefined
  if (parts.length === 1) return apiGroupList(groups)
  const found = groups.find((candidate) => candidate.name === group)
  if (found === undefined || found.name === '') return undefined
  if (parts.length === 2) return { kind: 'APIGroup', apiVersion: 'v1', ...groupEntry(found) }
  return parts.length === 3 ? resourceList(found, version!) : undefined
}

function apiVersions(serverAddress: string): object {
  return {
    kind: 'APIVersions',
    versions: API_GROUPS[0]!.versions.map(({ version }) => version),
    serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress }],
  }
}

function apiGroupList(groups: readonly ApiGroup[]): object {
  return { kind: 'APIGroupList', apiVersion: 'v1', groups: groups.slice(1).map(groupEntry) }
}

function groupEntry(group: ApiGroup): object {
  const versions = group.versions.map(({ version }) => ({
    groupVersion: `${group.name}/${version}`,
    version,
  }))
  return { name: group.name, versions, preferredVersion: versions[0] }
}

function resourceList({ name: group, versions }: ApiGroup, version: string): object | undefined {
  const groupVersion = group === '' ? version : `${group}/${version}`
  const found = versions.find((candidate) => candidate.version === version)
  if (found === undefined) return undefined
  const list: object[] = []
  for (const resource of found.resources) {
    list.push(resourceEntry(resource, resource.name))
    for (const sub of resource.subresources ?? []) {
      list.push(resourceEntry(sub, `${resource.name}/${sub.name}`))
    }
  }
  return {
    kind: 'APIResourceList',
    ...(group === '' ? undefined : { apiVersion: 'v1' }),
    groupVersion,
    resources: list,
  }
}

function resourceEntry(resource: ApiResource, name: string): object {
  const { subresources: _, name: __, ...rest } = resource
  return { name, singularName: '', ...rest }
}

function aggregatedList(
  isCore: boolean,
  version: 'v2' | 'v2beta1',
  groups: readonly ApiGroup[],
): object {
  return {
    kind: 'APIGroupDiscoveryList',
    apiVersion: `apidiscovery.k8s.io/${version}`,
    metadata: {},
    items: groups
      .filter(({ name }) => (name === '') === isCore)
      .map((group) => ({
        metadata: isCore ? {} : { name: group.name },
        versions: group.versions.map((entry) => aggregatedVersion(group.name, entry)),
      })),
  }
}

function aggregatedVersion(group: string, entry: ApiGroupVersion): object {
  const { version, isCustom, isStale } = entry
  if (isStale) return { version, freshness: 'Stale' }
  const qualifier = isCustom ? { group, version } : { group: '', version: '' }
  const resources = entry.resources.map((resource) => aggregatedResource(resource, qualifier))
  return { version, resources, freshness: 'Current' }
}

/** `qualifier` has the group and version of a kind that names none of its own. */
function aggregatedResource(
  resource: ApiResource,
  qualifier: { readonly group: string; readonly version: string },
): object {
  const responseKind = ({
    group = qualifier.group,
    version = qualifier.version,
    kind,
  }: ApiResource) => ({
    group,
    version,
    kind,
  })
  return {
    resource: resource.name,
    responseKind: responseKind(resource),
    scope: resource.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: resource.singularName ?? '',
    verbs: resource.verbs,
    ...(resource.shortNames === undefined ? undefined : { shortNames: resource.shortNames }),
    ...(resource.categories === undefined ? undefined : { categories: resource.categories }),
    ...(resource.subresources === undefined
      ? undefined
      : {
          subresources: resource.subresources.map((sub) => ({
            subresource: sub.name,
            responseKind: responseKind(sub),
            verbs: sub.verbs,
          })),
        }),
  }
}

/** The error for group versions that discovery lists as stale: client-go's `ErrGroupDiscoveryFailed`. */
export function staleDiscoveryMessage(groupVersions: readonly string[]): string {
  const errors = groupVersions.map((name) => `${name}: stale GroupVersion discovery: ${name}`)
  return `unable to retrieve the complete list of server APIs: ${errors.sort().join(', ')}`
}
