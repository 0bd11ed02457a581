// Finds the live objects that the targets of a stage direction name.
import { useMemo } from 'react'
import type { KubeObject } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'
import type { ObjectsTarget } from '#engine/lab/lessons/stage-direction'
import { objectMatcher, resolveResource } from '#engine/lab/lessons/stage-targets'
import { compareText } from '#engine/std/go-text'
import type { ClusterStore } from '../../session/objects/cluster-store'
import { ObjectTable } from '../../session/objects/table'
import { useSession } from '../../session/owners/contexts'
import { deriveAsIs } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { createdAt } from '../objects/created-at'

/** Returns all tables but those that change with every heartbeat or event. */
export function targetTables({
  events: _events,
  leases: _leases,
  ...rest
}: ClusterStore): readonly ObjectTable[] {
  return Object.values<unknown>(rest).filter((table) => table instanceof ObjectTable)
}

/** Returns a target's objects, oldest first. The API's own Service counts only if it is named. */
export function targetObjects(cluster: ClusterStore, target: ObjectsTarget): readonly KubeObject[] {
  const resource = resolveResource(target.resource, cluster.definitions.all())
  if (!resource) return []
  const { kind, group } = resource
  const type = typeOf({ kind, apiVersion: `${group}/v1` })
  const apiService = target.name ? undefined : cluster.services.get('default/kubernetes')
  return targetTables(cluster)
    .flatMap((table) =>
      table.all().filter((one) => one.kind === kind && typeOf(one) === type && one !== apiService),
    )
    .filter(objectMatcher(target))
    .sort((a, b) => compareText(createdAt(a), createdAt(b)))
}

/** Like `targetObjects`, but re-renders when one of them changes. `target` must keep its identity. */
export function useTargetObjects(target: ObjectsTarget | undefined): readonly KubeObject[] {
  const { cluster } = useSession()
  const source = useMemo(
    () =>
      deriveAsIs<readonly KubeObject[]>(targetTables(cluster), (before) => {
        const found = target ? targetObjects(cluster, target) : []
        const isSame = before?.length === found.length && found.every((one, i) => one === before[i])
        return isSame ? before : found
      }),
    [cluster, target],
  )
  return useValue(source)
}
