import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'
import { managingRelease } from '#engine/lab/inspections/helm-release'
import { fieldOf } from '#engine/std/plain-object'
import { type DataSource, type Derived, deriveAsIs } from '../../session/sources/derive'
import { revisionOf } from '../workloads/revisions'
import { isGenerated } from './user-objects'
import { podController } from './workloads'

/** The `signatureOf` each object, for as long as a table holds that version of it. */
const signatureCache = new WeakMap<KubeObject, string>()

/** Returns a string that changes if the object may change the graph. Empty if it never does. */
function signatureOf(object: KubeObject): string {
  if (isGenerated(object)) return ''
  const { uid, generation, resourceVersion, labels, ownerReferences } = object.metadata
  const owners = ownerReferences?.map((owner) => owner.uid)
  if (typeOf(object) !== 'Pod') {
    const content = generation ?? fieldOf(object, 'spec') ?? resourceVersion
    return JSON.stringify([
      uid,
      content,
      revisionOf(object),
      managingRelease(object),
      labels,
      owners,
    ])
  }
  const ownsClaim = (object as Pod).spec?.volumes?.some(({ ephemeral }) => ephemeral)
  return JSON.stringify([podController(object) && !ownsClaim ? '' : uid, labels, owners])
}

/**
 * Reduces a table to the input of the graph: one pod stands for all with the same owner and labels,
 * and a change of status is no change. The result's statuses are therefore stale.
 */
export function structureOf(
  table: DataSource & { all(): readonly KubeObject[] },
): Derived<ReadonlyMap<string, KubeObject>> {
  return deriveAsIs([table], (previous) => {
    const next = new Map<string, KubeObject>()
    for (const object of table.all()) {
      let signature = signatureCache.get(object)
      if (signature === undefined) {
        signature = signatureOf(object)
        signatureCache.set(object, signature)
      }
      if (signature !== '') next.set(signature, object)
    }
    const isSame =
      previous?.size === next.size && [...next.keys()].every((key) => previous.has(key))
    return isSame ? previous : next
  })
}
