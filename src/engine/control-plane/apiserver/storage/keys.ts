import { API_GROUPS } from '../../../api/machinery/discovery'
import { memoize } from '../../../std/memoize'

/** The prefix of every etcd key that the API server stores: `--etcd-prefix`. */
export const registryPrefix = '/registry/'

/**
 * The prefix of the leased keys, one per API server, that define the endpoints of the `kubernetes`
 * Service.
 */
export const masterLeasePrefix = '/registry/masterleases/'
/**
 * The prefix of the node port allocations. Each allocated port has a key, whose value names its
 * Service.
 */
export const nodePortPrefix = '/registry/ranges/servicenodeports/'
/**
 * The key through which the API servers coordinate compaction. Upstream's `compact_rev_key` is
 * outside `/registry/`; here it is inside, so that its changes arrive on each server's single etcd
 * watch.
 */
export const compactRevisionKey = '/registry/compact_rev_key'

/** The key segments under `/registry/` that hold no API objects. */
const internalSegments: ReadonlySet<string> = new Set(['masterleases', 'ranges', 'compact_rev_key'])

/** The resources whose keys aren't named after them: upstream's `SpecialDefaultResourcePrefixes`. */
const specialSegments: ReadonlyMap<string, string> = new Map([
  ['replicationcontrollers', 'controllers'],
  ['endpoints', 'services/endpoints'],
  ['nodes', 'minions'],
  ['services', 'services/specs'],
  ['ingresses', 'ingress'],
])

/** The groups whose keys include the group's name, as those of custom resources do. */
const extensionGroups = /^(apiextensions|apiregistration|gateway\.networking)\.k8s\.io$/

/** The etcd key prefixes of kube-apiserver's own resources, by `group/resource`. */
const builtInPrefixes: ReadonlyMap<string, string> = new Map(
  API_GROUPS.filter(({ name }) => !extensionGroups.test(name)).flatMap((group) =>
    group.versions.flatMap(({ resources }) =>
      resources.map(({ name }) => {
        const prefix = `${registryPrefix}${specialSegments.get(name) ?? name}/`
        return [`${group.name}/${name}`, prefix] as const
      }),
    ),
  ),
)

/**
 * Returns a resource's etcd key prefix, such as `/registry/pods/`, `/registry/minions/` or
 * `/registry/example.com/widgets/`. Events have one prefix for both of their API groups.
 */
export function storagePrefix(group: string, resource: string): string {
  const path = `${group}/${resource}`
  return builtInPrefixes.get(path) ?? `${registryPrefix}${group ? path : resource}/`
}

export const apiServicesPrefix = storagePrefix('apiregistration.k8s.io', 'apiservices')

/** The namespace and name of an API object, and the part of its etcd key that they form. */
export interface ObjectKey {
  readonly namespace: string
  readonly name: string
  /**
   * The key relative to the resource's prefix: `default/web`, or `worker-1` for a cluster-scoped
   * object.
   */
  readonly full: string
}

interface ParsedKey extends ObjectKey {
  /** The resource's etcd key prefix, such as `/registry/pods/`. */
  readonly prefix: string
}

/** One string for each built-in prefix, because a `Map` finds an identical string fastest. */
const internedPrefixes = new Map([...builtInPrefixes.values()].map((prefix) => [prefix, prefix]))

/**
 * Parses an etcd key, once for all API servers and for repeated writes. Undefined if the key holds
 * no API object.
 */
export const parseKey = memoize((key): ParsedKey | undefined => {
  const start = registryPrefix.length
  let end = key.indexOf('/', start)
  const segment = end < 0 ? key.slice(start) : key.slice(start, end)
  if (end < 0 || internalSegments.has(segment)) return undefined
  // The name of a group always has a dot, and that of a resource never.
  if (segment === 'services' || segment.includes('.')) end = key.indexOf('/', end + 1)
  const slash = key.indexOf('/', end + 1)
  const prefix = key.slice(0, end + 1)
  return {
    prefix: internedPrefixes.get(prefix) ?? prefix,
    namespace: slash < 0 ? '' : key.slice(end + 1, slash),
    name: key.slice(slash < 0 ? end + 1 : slash + 1),
    full: key.slice(end + 1),
  }
})
