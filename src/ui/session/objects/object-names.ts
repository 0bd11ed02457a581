import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { ObjectTable } from './table'

/** The page doesn't name Events. Built-in objects of the others have names such as `edit`. */
const SKIPPED_TABLES = ['events', 'policyObjects', 'otherObjects']

/**
 * Returns a function that lists the names of the objects and containers in a cluster store. Each
 * call skips the tables that haven't changed since the previous call.
 */
export function objectNameSource(cluster: object): () => Iterable<string> {
  const versions = new Map<string, number>()
  return function* () {
    for (const [kind, table] of Object.entries(cluster)) {
      if (!(table instanceof ObjectTable) || versions.get(kind) === table.version) continue
      versions.set(kind, table.version)
      if (!SKIPPED_TABLES.includes(kind)) yield* table.all().flatMap(namesIn)
    }
  }
}

function namesIn(object: KubeObject): string[] {
  // An add-on's container may be called `controller`, which the page mostly uses as a word.
  if (isSystemNamespace(object.metadata.namespace)) return []
  const { containers = [], initContainers = [] } = (object as Pod).spec ?? {}
  return [object.metadata, ...containers, ...initContainers].flatMap((part) => part?.name ?? [])
}
