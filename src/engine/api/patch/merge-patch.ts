import { setOwn } from '../../std/json'
import { isPlainObject } from '../../std/plain-object'

/**
 * Applies an RFC 7386 JSON merge patch: `null` deletes a field, objects are merged, and other
 * values replace. The target is not mutated. Unchanged parts are shared, and a patch without effect
 * returns the target itself.
 */
export function applyMergePatch(target: unknown, patch: unknown): unknown {
  if (!isPlainObject(patch)) return patch
  const base = isPlainObject(target) ? target : {}
  let out: { [key: string]: unknown } | undefined
  for (const key of Object.keys(patch)) {
    const change = patch[key]
    const exists = Object.hasOwn(base, key)
    if (change === null || change === undefined) {
      if (!exists) continue
      out ??= { ...base }
      delete out[key]
      continue
    }
    const before = exists ? base[key] : undefined
    const after = applyMergePatch(before, change)
    if (exists && after === before) continue
    out ??= { ...base }
    setOwn(out, key, after)
  }
  return out ?? base
}
