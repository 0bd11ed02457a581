// Records which collection a changed copy comes from, so that yq can keep its comments and style.
import type { Json } from './json'

const origins = new WeakMap<object, Json>()

/** Returns the collection that a series of changes started from, or else the value itself. */
export const originOf = (value: Json): Json =>
  (value && typeof value === 'object' && origins.get(value)) || value

/** Records that `copy` is a changed copy of `original`, and returns it. */
export function withOrigin<T extends Json & object>(original: Json, copy: T): T {
  origins.set(copy, originOf(original))
  return copy
}
