// The inverse of the API server's defaulting. A field is a default if defaulting restores it.

import type { KubeObject } from '../../api/object'
import type { TypeNode } from '../../api/schema/schema'
import { jsonEqual } from '../../std/json-equal'
import { fieldOf, isPlainObject } from '../../std/plain-object'
import { without } from '../manifests/fields'
import type { BuiltInKind } from './built-in-kind'
import { counterpartOf } from './user-fields'

/** Fields that people write even with their default values, because a manifest reads badly without. */
const customaryFields: ReadonlySet<string> = new Set([
  'apiGroup',
  'emptyDir',
  'podSelector',
  'policyTypes',
  'replicas',
  'serviceAccountName',
])

type Path = readonly (string | number)[]

/** A part of an object, and the same part of the user's file. */
interface Part {
  readonly type: TypeNode
  readonly value: unknown
  readonly applied: unknown
}

/**
 * Removes the fields that have their default values. Those in `applied`, the file that the user
 * last applied, remain.
 */
export function withoutDefaults(
  object: KubeObject,
  kind: BuiltInKind,
  applied: unknown,
): KubeObject {
  const stored = kind.withDefaults(object)
  const paths = optionalPaths({ type: kind.type, value: object, applied }, [])
  let current = object
  let previous: KubeObject
  // One default can depend on another, as a Job's `completions` does on `parallelism`.
  do {
    previous = current
    for (const path of paths) {
      const candidate = withoutPath(current, path) as KubeObject
      if (candidate !== current && jsonEqual(kind.withDefaults(candidate), stored)) {
        current = candidate
      }
    }
  } while (current !== previous)
  return current
}

/** The paths of the fields that may be removed, each before the fields inside it. */
function optionalPaths({ type, value, applied }: Part, path: Path): readonly Path[] {
  if (type.kind === 'list' && Array.isArray(value)) {
    return value.flatMap((item, index) => {
      const part = { type: type.items, value: item, applied: counterpartOf(item, index, applied) }
      return optionalPaths(part, [...path, index])
    })
  }
  if (type.kind !== 'struct' || !isPlainObject(value)) return []
  return Object.keys(value).flatMap((name) => {
    const field = type.fields.get(name)
    // An object's identity and metadata have no defaults, and defaulting can't run without them.
    if (!field || (path.length === 0 && ['apiVersion', 'kind', 'metadata'].includes(name)))
      return []
    const part = { type: field.type, value: value[name], applied: fieldOf(applied, name) }
    const inner = optionalPaths(part, [...path, name])
    const isKept = field.required || customaryFields.has(name) || hasContent(part.applied)
    const hasCustomary = Object.keys(part.value ?? {}).some((key) => customaryFields.has(key))
    return isKept || hasCustomary ? inner : [[...path, name], ...inner]
  })
}

/** Whether a value is more than the `null` or `{}` that kubectl's generators write. */
function hasContent(value: unknown): boolean {
  return isPlainObject(value) ? Object.values(value).some(hasContent) : (value ?? null) !== null
}

/** Copies a value without the field at a path. Returns the same value if it has no such field. */
function withoutPath(value: unknown, [step, ...rest]: Path): unknown {
  const child = Array.isArray(value) ? value[step as number] : fieldOf(value, step as string)
  if (child === undefined) return value
  if (rest.length === 0) return without(value as object, (name) => name === step) ?? {}
  const next = withoutPath(child, rest)
  if (next === child) return value
  if (Array.isArray(value)) return value.with(step as number, next)
  return { ...(value as object), [step as string]: next }
}
