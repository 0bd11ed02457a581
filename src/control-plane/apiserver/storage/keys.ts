/** Everything a cluster stores lies below this. */
export const registryPrefix = '/registry/'

/** One API server's lease on being an endpoint of the `kubernetes` Service. */
export const masterLeasePrefix = '/registry/masterleases/'
/** One key per node port in use; the value says by which Service. */
export const nodePortPrefix = '/registry/ranges/servicenodeports/'
/**
 * Agreement of the API servers on the revision to compact at. The real key, `compact_rev_key`, lies
 * outside the registry; here its changes arrive on the one watch that every server has.
 */
export const compactRevisionKey = '/registry/compact_rev_key'

/** Segments below the registry that hold no API objects. */
const internalSegments: ReadonlySet<string> = new Set(['masterleases', 'ranges', 'compact_rev_key'])

/**
 * Where a resource's objects are stored: `/registry/pods/`, `/registry/apps/deployments/`. A
 * resource served by two groups has one place.
 */
export function storagePrefix(group: string, resource: string): string {
  if (group === '' || (group === 'events.k8s.io' && resource === 'events')) {
    return `${registryPrefix}${resource}/`
  }
  return `${registryPrefix}${group}/${resource}/`
}

/** Which of a resource's objects it is. */
export interface ObjectKey {
  readonly namespace: string
  readonly name: string
  /** Both: `default/web`, or `worker-1` where there are no namespaces. */
  readonly full: string
}

interface ParsedKey extends ObjectKey {
  /** `/registry/pods/`. */
  readonly prefix: string
}

/**
 * Takes a key apart; undefined for keys that hold no API object. `corePlurals` tells the core
 * group's resources from group names.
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
