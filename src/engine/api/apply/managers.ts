// Tracks field ownership in `managedFields`: apimachinery's `FieldManager`, built on
// structured-merge-diff's `Updater`.

import { compareText } from '../../std/go-text'
import type { ManagedFieldsEntry } from '../generated/meta-v1'
import type { StructType } from '../schema/schema'
import { difference, emptySet, type FieldSet, intersection, isEmpty, union } from './field-set'
import { mergeConfiguration, pruneFields } from './merge'
import { changedFields, type FieldChanges, toFieldSet } from './owned-fields'

export type Managers = readonly ManagedFieldsEntry[]

/** The field manager that makes a write, and the details of its request. */
export interface FieldWriter {
  readonly manager: string
  readonly apiVersion: string
  readonly subresource: string
  /** The time of the write, in RFC 3339. */
  readonly now: string
  /**
   * The top-level field that this endpoint cannot write: `status` on the main resource, `spec` on a
   * subresource. Undefined if the kind has no status subresource.
   */
  readonly resetField: string | undefined
}

type Operation = 'Apply' | 'Update'

export const fieldsIn = (entry: ManagedFieldsEntry): FieldSet => (entry.fieldsV1 ?? {}) as FieldSet

function isEntryOf(entry: ManagedFieldsEntry, writer: FieldWriter, operation: Operation): boolean {
  return (
    entry.manager === writer.manager &&
    entry.operation === operation &&
    (operation === 'Apply' || entry.apiVersion === writer.apiVersion) &&
    (entry.subresource ?? '') === writer.subresource
  )
}

/**
 * The `managedFields` after a create, update or patch. The writer becomes the only owner of the
 * fields that it changed.
 */
export function managersAfterUpdate(
  type: StructType,
  change: { readonly before: object; readonly after: object; readonly managers: Managers },
  writer: FieldWriter,
): Managers {
  const { before, after, managers } = change
  const { written, removed } = stripUnownable(changedFields(type, before, after), writer)
  if (isEmpty(written) && isEmpty(removed)) return managers
  const ownEntry = managers.find((entry) => isEntryOf(entry, writer, 'Update'))
  const fields = union(difference(ownEntry ? fieldsIn(ownEntry) : {}, removed), written)
  const others = otherEntriesWithout(managers, ownEntry, union(written, removed))
  // Only a write that sets a field renews the entry's time.
  const time = isEmpty(written) ? ownEntry?.time : writer.now
  return withEntry(others, { writer, operation: 'Update', fields, time })
}

export type ApplyResult =
  | { readonly ok: true; readonly object: object; readonly managers: Managers }
  | { readonly ok: false; readonly conflicts: readonly Conflict[] }

/** Fields that another manager owns and that the applied configuration would change. */
export interface Conflict {
  readonly entry: ManagedFieldsEntry
  readonly fields: FieldSet
}

/**
 * Server-side apply: merges the configuration into the live object. Removes the fields that this
 * manager applied before and now omits, unless another manager owns them.
 */
export function serverSideApply(
  type: StructType,
  input: {
    readonly live: object
    readonly configuration: object
    readonly managers: Managers
    readonly force: boolean
    /** The fields of other managers that may change without `force`. */
    readonly takeOver?: FieldSet | undefined
  },
  writer: FieldWriter,
): ApplyResult {
  const { live, configuration, managers, force, takeOver = emptySet } = input
  const ownEntry = managers.find((entry) => isEntryOf(entry, writer, 'Apply'))
  const others = managers.filter((entry) => entry !== ownEntry)
  const configuredFields = toFieldSet(type, configuration)
  const fields = stripUnownable({ written: configuredFields, removed: {} }, writer).written
  let object = mergeConfiguration(type, undefined, live, configuration) as object
  if (ownEntry) {
    const owned = others.map(fieldsIn).reduce(union, configuredFields)
    object = pruneFields(
      { type, field: undefined, value: object },
      fieldsIn(ownEntry),
      owned,
    ) as object
  }
  const { written, removed } = stripUnownable(changedFields(type, live, object), writer)
  const contested = difference(written, takeOver)
  const conflicts = others
    .map((entry) => ({ entry, fields: intersection(fieldsIn(entry), contested) }))
    .filter((conflict) => !isEmpty(conflict.fields))
  if (conflicts.length > 0 && !force) return { ok: false, conflicts }
  const otherEntries = otherEntriesWithout(managers, ownEntry, union(written, removed))
  const time = ownEntry && isEmpty(written) && isEmpty(removed) ? ownEntry.time : writer.now
  return {
    ok: true,
    object,
    managers: withEntry(otherEntries, { writer, operation: 'Apply', fields, time }),
  }
}

/**
 * The entries of the other managers, without the `lost` fields. An entry that loses all its fields
 * is dropped.
 */
function otherEntriesWithout(
  managers: Managers,
  ownEntry: ManagedFieldsEntry | undefined,
  lost: FieldSet,
): Managers {
  return managers.flatMap((entry) => {
    if (entry === ownEntry) return []
    const before = fieldsIn(entry)
    const after = difference(before, lost)
    if (isSame(before, after)) return [entry]
    return isEmpty(after) ? [] : [{ ...entry, fieldsV1: after }]
  })
}

function withEntry(
  others: Managers,
  next: {
    readonly writer: FieldWriter
    readonly operation: Operation
    readonly fields: FieldSet
    readonly time: string | undefined
  },
): Managers {
  const { writer, operation, time } = next
  const fields = union(next.fields, emptySet)
  if (isEmpty(fields)) return others
  const { manager, apiVersion, subresource } = writer
  const entry: ManagedFieldsEntry = {
    manager,
    operation,
    apiVersion,
    time,
    fieldsType: 'FieldsV1',
    fieldsV1: fields,
    ...(subresource !== '' && { subresource }),
  }
  return [...others, entry].sort(compareEntries)
}

function isSame(a: FieldSet, b: FieldSet): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}

/**
 * Orders `managedFields` entries as the API server does: Apply before Update, then oldest first.
 */
function compareEntries(a: ManagedFieldsEntry, b: ManagedFieldsEntry): number {
  const keys = ['operation', 'time', 'manager', 'apiVersion', 'subresource'] as const
  for (const key of keys) {
    const order = compareText(a[key] ?? '', b[key] ?? '')
    if (order !== 0) return order
  }
  return 0
}

/**
 * Metadata fields that no manager can own: they identify the object, or only the server writes
 * them.
 */
const unownableMetadata = new Set(
  ['name', 'namespace', 'creationTimestamp', 'selfLink', 'uid', 'generation']
    .concat(['managedFields', 'resourceVersion'])
    .map((name) => `f:${name}`),
)

/**
 * Removes the fields that the writer cannot own: `apiVersion`, `kind`, its `resetField` and
 * `unownableMetadata`.
 */
function stripUnownable(
  { written, removed }: FieldChanges,
  { resetField }: FieldWriter,
): FieldChanges {
  const strip = (set: FieldSet): FieldSet => {
    const rest = Object.entries(set).flatMap(([key, node]) => {
      if (key === 'f:apiVersion' || key === 'f:kind' || key === `f:${resetField}`) return []
      if (key !== 'f:metadata') return [[key, node]]
      const metadata = Object.entries(node).filter(
        ([name]) => name !== '.' && !unownableMetadata.has(name),
      )
      return metadata.length > 0 ? [[key, Object.fromEntries(metadata)]] : []
    })
    return Object.fromEntries(rest) as FieldSet
  }
  return { written: strip(written), removed: strip(removed) }
}
