// Helpers for partial API objects, which hold a subset of an object's fields. As in a JSON merge
// patch (RFC 7386), `null` stands for an absent field.
import type { KubeObject } from '../../api/object'
import { type Fields, fieldOf, isPlainObject } from '../../std/plain-object'

/**
 * Whether `value` has every field of `partial`, with equal values. Lists must have the same length.
 */
export function contains(value: unknown, partial: unknown): boolean {
  if (partial === null || partial === undefined) return value === undefined || value === null
  if (Array.isArray(partial)) {
    const list = Array.isArray(value) ? value : []
    return list.length === partial.length && partial.every((item, i) => contains(list[i], item))
  }
  if (!isPlainObject(partial)) return value === partial
  return Object.entries(partial).every(
    ([name, field]) => field === undefined || contains(fieldOf(value, name), field),
  )
}

/**
 * Returns the fields of the merge patch `partial` whose values `object` already has. If
 * `isContained` is false, returns the other fields instead.
 */
export function select(object: unknown, partial: Fields, isContained: boolean): Fields {
  const entries = Object.entries(partial).flatMap(([name, field]): [string, unknown][] => {
    if (field === undefined) return []
    const actual = fieldOf(object, name)
    if (!isPlainObject(field) || isEmpty(field)) {
      return contains(actual, field) === isContained ? [[name, field]] : []
    }
    const part = select(actual, field, isContained)
    return isEmpty(part) ? [] : [[name, part]]
  })
  return Object.fromEntries(entries)
}

/** Combines two merge patches into one that has the effect of applying both in order. */
export function compose(first: Fields, second: Fields): Fields {
  const later = Object.entries(second).map(([name, field]) => {
    const earlier = fieldOf(first, name)
    const isNested = isPlainObject(earlier) && isPlainObject(field)
    return [name, isNested ? compose(earlier, field) : field]
  })
  return { ...first, ...Object.fromEntries(later) }
}

/** Adds an object's apiVersion, kind, name and namespace to a partial object. */
export function withIdentity(object: KubeObject, fields: Fields = {}): KubeObject {
  const { apiVersion, kind, metadata } = object
  const { namespace, name } = metadata
  const identity = { apiVersion, kind, metadata: namespace ? { name, namespace } : { name } }
  return compose(identity, fields) as unknown as KubeObject
}

export function isEmpty(fields: Fields): boolean {
  return Object.keys(fields).length === 0
}
