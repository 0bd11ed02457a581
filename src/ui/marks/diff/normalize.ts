// Normalizes Kubernetes objects before they are diffed.

import { type Fields, isPlainObject } from '#engine/std/plain-object'
import { LAST_APPLIED } from '../../kinds/objects/last-applied'

/** The metadata fields that the API server sets, and that users don't write. */
const SERVER_FIELDS = [
  'managedFields',
  'resourceVersion',
  'uid',
  'creationTimestamp',
  'selfLink',
  'generation',
]

/**
 * Returns a copy of an object without its status, its server-set metadata and the last-applied
 * annotation.
 */
export function withoutServerFields(object: object): object {
  const { status: _, metadata, ...rest } = object as Fields
  if (!isPlainObject(metadata)) return rest
  const retained = Object.entries(metadata).filter(([field]) => !SERVER_FIELDS.includes(field))
  const fields = Object.fromEntries(retained) as { annotations?: Fields }
  if (isPlainObject(fields.annotations)) {
    const { [LAST_APPLIED]: applied, ...others } = fields.annotations
    if (Object.keys(others).length === 0) delete fields.annotations
    else if (applied !== undefined) fields.annotations = others
  }
  const { apiVersion, kind, ...others } = rest
  return { apiVersion, kind, metadata: fields, ...others }
}

/**
 * Returns `value` with its keys reordered to match `other`, so that a line diff shows changed
 * fields rather than moved ones. List items are paired by `name`, or else by index.
 */
export function alignKeys(other: unknown, value: unknown): unknown {
  if (isPlainObject(value) && isPlainObject(other)) {
    const shared = Object.keys(other).filter((field) => Object.hasOwn(value, field))
    const extra = Object.keys(value).filter((field) => !Object.hasOwn(other, field))
    return Object.fromEntries(
      [...shared, ...extra].map((field) => [field, alignKeys(other[field], value[field])]),
    )
  }
  if (Array.isArray(value) && Array.isArray(other)) {
    return value.map((item: unknown, index) => {
      const name = isPlainObject(item) ? item.name : undefined
      const named = other.find(
        (candidate: unknown) => isPlainObject(candidate) && candidate.name === name,
      )
      return alignKeys(name === undefined ? other[index] : named, item)
    })
  }
  return value
}
