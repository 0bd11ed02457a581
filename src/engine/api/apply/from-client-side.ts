// Lets an object move from client-side to server-side apply: apimachinery's `lastAppliedManager`
// and `lastAppliedUpdater`, and client-go's `csaupgrade`.

import { goJson, sortKeys } from '../../std/go-text'
import type { ManagedFieldsEntry } from '../generated/meta-v1'
import { validateAnnotations } from '../kinds/metadata'
import { type FieldError, Path } from '../machinery/field'
import type { KubeObject } from '../object'
import type { StructType } from '../schema/schema'
import { difference, emptySet, type FieldSet, intersection, isEmpty, union } from './field-set'
import { lastApplied, lastAppliedAnnotationKey, withLastAppliedText } from './last-applied'
import { fieldsIn, type Managers } from './managers'
import { changedFields, toFieldSet } from './owned-fields'

/** The default field manager of `kubectl apply --server-side`. */
export const kubectlManager = 'kubectl'
const clientSideManager = 'kubectl-client-side-apply'

/**
 * The fields that still have the value of the last client-side apply. The manager `kubectl` takes
 * them over without a conflict.
 */
export function fieldsAppliedClientSide(type: StructType, live: KubeObject): FieldSet {
  const applied = lastApplied(live) as Partial<KubeObject> | null | undefined
  if (applied?.apiVersion !== live.apiVersion) return emptySet
  const { written, removed } = changedFields(type, applied, live)
  return difference(toFieldSet(type, applied), union(written, removed))
}

/**
 * Copies a server-side configuration into the object's annotation, if it has one, so that a later
 * client-side apply still works. Drops the annotation if the copy is too large.
 */
export function refreshLastApplied(object: KubeObject, configuration: KubeObject): KubeObject {
  if (!object.metadata.annotations?.[lastAppliedAnnotationKey]) return object
  const bare = configuration.metadata.annotations
    ? withLastAppliedText(configuration, undefined)
    : configuration
  const refreshed = withLastAppliedText(object, `${goJson(sortKeys(bare))}\n`)
  const errors: FieldError[] = []
  validateAnnotations(refreshed.metadata.annotations, Path.of('metadata', 'annotations'), errors)
  return errors.length > 0 ? withLastAppliedText(object, undefined) : refreshed
}

const annotationField: FieldSet = {
  'f:metadata': { 'f:annotations': { [`f:${lastAppliedAnnotationKey}`]: emptySet } },
}

/** Whether an entry records client-side applies, under kubectl's default name or another. */
export function isClientSideEntry(entry: ManagedFieldsEntry): boolean {
  if (entry.operation !== 'Update' || entry.subresource) return false
  if (entry.manager === clientSideManager) return true
  return !isEmpty(intersection(fieldsIn(entry), annotationField))
}

/**
 * Gives the fields of all client-side applies to `manager`, whose next server-side apply then
 * removes those that it omits.
 */
export function upgradeManagers(
  managers: Managers,
  manager: string,
  isClientSide = isClientSideEntry,
): Managers {
  const clientSide = managers.filter(isClientSide)
  const receiver =
    managers.find(
      (entry) => entry.manager === manager && entry.operation === 'Apply' && !entry.subresource,
    ) ?? clientSide[0]
  return managers.flatMap((entry) => {
    if (entry !== receiver) return clientSide.includes(entry) ? [] : [entry]
    const sameVersion = clientSide.filter(({ apiVersion }) => apiVersion === entry.apiVersion)
    const fieldsV1 = sameVersion.map(fieldsIn).reduce(union, fieldsIn(entry))
    return [{ ...entry, manager, operation: 'Apply', fieldsV1 }]
  })
}
