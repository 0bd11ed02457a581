import { API_GROUPS, type ApiResource } from '../../api/machinery/discovery'
import type { GroupName } from '../../api/machinery/status'
import { type Conversion, conversionOf } from './conversion'
import { storagePrefix } from './storage/keys'
import type { ObjectAddress } from './storage/object-store'

/** One version of an API resource that this server serves. */
export interface ServedResource {
  readonly group: string
  readonly version: string
  /** The plural resource name, such as `pods`. */
  readonly resource: string
  readonly kind: string
  readonly apiVersion: string
  readonly namespaced: boolean
  readonly verbs: ReadonlySet<string>
  /** The group and resource as error messages name them. */
  readonly groupResource: GroupName
  /** The etcd key prefix of the resource's objects, such as `/registry/pods/`. */
  readonly prefix: string
  /** The conversion to and from the storage version. Undefined if this is the storage version. */
  readonly conversion: Conversion | undefined
}

/** Every built-in resource, in each of its versions. */
const builtInResources = API_GROUPS.flatMap(({ name, versions }) =>
  versions.flatMap(({ version, resources }) =>
    resources.map((resource) => toServedResource(name, version, resource)),
  ),
)

const byPath = new Map(
  builtInResources.map((served) => [
    `${served.group}/${served.version}/${served.resource}`,
    served,
  ]),
)

/**
 * Returns the resource for a request path's group, version and plural name. Undefined if it is not
 * served.
 */
export function servedResource(
  group: string,
  version: string,
  resource: string,
): ServedResource | undefined {
  return byPath.get(`${group}/${version}/${resource}`)
}

/** Returns the built-in resources that are stored under the same etcd prefix as this one. */
export function builtInVersionsOf({ prefix }: ServedResource): readonly ServedResource[] {
  return builtInResources.filter((other) => other.prefix === prefix)
}

function toServedResource(group: string, version: string, resource: ApiResource): ServedResource {
  return {
    group,
    version,
    resource: resource.name,
    kind: resource.kind,
    apiVersion: group === '' ? version : `${group}/${version}`,
    namespaced: resource.namespaced,
    verbs: new Set(resource.verbs),
    groupResource: { group, name: resource.name },
    prefix: storagePrefix(group, resource.name),
    conversion: conversionOf(group, version, resource.name),
  }
}

/** The plural names of the core group's resources, whose etcd keys have no group segment. */
export const corePlurals: ReadonlySet<string> = new Set(
  API_GROUPS.filter((group) => group.name === '').flatMap((group) =>
    group.versions.flatMap((version) => version.resources.map((resource) => resource.name)),
  ),
)

export function addressOf(
  resource: ServedResource,
  namespace: string,
  name: string,
): ObjectAddress {
  return { prefix: resource.prefix, namespace: resource.namespaced ? namespace : '', name }
}

const byKind = new Map(
  builtInResources
    .filter(({ verbs }) => verbs.has('list'))
    .map((served) => [`${served.apiVersion} ${served.kind}`, served]),
)

/**
 * Returns the resource that stores objects of a kind. Undefined if the kind is unknown or not
 * stored.
 */
export function resourceOfKind(apiVersion: string, kind: string): ServedResource | undefined {
  return byKind.get(`${apiVersion} ${kind}`)
}
