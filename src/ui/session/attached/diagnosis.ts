// The diagnosis of a real cluster, from the page's tables.

import { diagnose } from '#engine/explain/diagnosis/diagnose'
import { IndexedObjects } from '#engine/explain/diagnosis/object-store'
import { typeOf } from '#engine/explain/references/object-type'
import type { Diagnosis } from '#engine/lab/diagnosis/diagnosis'
import { groupBy } from '#engine/std/group-by'
import type { ClusterStore } from '../objects/cluster-store'
import { isComplete } from '../objects/kind-access'
import { ObjectTable } from '../objects/table'

/**
 * Returns a function that diagnoses the cluster at a time. It reuses its result while no object has
 * changed and everything is `ok`. The result is undefined until the first lists have arrived.
 */
export function openDiagnosis(cluster: ClusterStore): (now: number) => Diagnosis | undefined {
  const objects = new IndexedObjects()
  const tables = Object.values(cluster).filter((table) => table instanceof ObjectTable)
  const copied = new Map<ObjectTable, { version: number; kinds: readonly string[] }>()
  const copy = (table: ObjectTable) => {
    const byKind = groupBy(table.all(), typeOf)
    for (const kind of new Set([...(copied.get(table)?.kinds ?? []), ...byKind.keys()])) {
      objects.replace(kind, byKind.get(kind) ?? [])
    }
    copied.set(table, { version: table.version, kinds: [...byKind.keys()] })
  }
  const isListed = (kind: string, namespace?: string) =>
    Object.values(cluster.access.get()).some(
      (access) => access.resource.kind === kind && isComplete(access, namespace),
    )
  let last: { readonly diagnosis: Diagnosis; readonly version: number } | undefined
  return (now) => {
    if (!cluster.isListed()) return undefined
    for (const table of tables) if (copied.get(table)?.version !== table.version) copy(table)
    const version = objects.version + cluster.access.version
    const isSteady = last?.diagnosis.entries.every(({ state }) => state === 'ok')
    if (version !== last?.version || !isSteady) {
      last = { diagnosis: diagnose({ now, epochMs: 0, objects, isListed }), version }
    }
    return last?.diagnosis
  }
}
