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

/**
 * Returns a resource's etcd key prefix, such as `/registry/pods/` or `/registry/apps/deployments/`.
 * Events have one prefix for both of their API groups.
 */
export function storagePrefix(group: string, resource: string): string {
  if (group === '' || (group === 'events.k8s.io' && resource === 'events')) {
    return `${registryPrefix}${resource}/`
  }
  return `${registryPrefix}${group}/${resource}/`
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

/**
 * Parses an etcd key. Undefined if the key holds no API object. `corePlurals` distinguishes core
 * resources from group names in the first segment.
 */
export function parseKey(key: string, corePlurals: ReadonlySet<string>): ParsedKey | undefined {
  const start = registryPrefix.length
  let end = key.indexOf('/', start)
  const segment = end < 0 ? key.slice(start) : key.slice(start, end)
  if (end < 0 || internalSegments.has(segment)) return undefined
  if (!corePlurals.has(segment)) end = key.indexOf('/', end + 1)
  const slash = key.indexOf('/', end + 1)
  return {
    prefix: key.slice(0, end + 1),
    namespace: slash < 0 ? '' : key.slice(end + 1, slash),
    name: key.slice(slash < 0 ? end + 1 : slash + 1),
    full: key.slice(end + 1),
  }
}
