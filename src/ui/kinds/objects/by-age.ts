import { type KubeObject, keyOf } from '#engine/api/object'

/**
 * Compares objects by creation time, oldest first, so that a new object doesn't move the existing
 * cards.
 */
export function byAge(a: KubeObject, b: KubeObject): number {
  const [one = '', other = ''] = [a.metadata.creationTimestamp, b.metadata.creationTimestamp]
  if (one !== other) return one < other ? -1 : 1
  return keyOf(a) < keyOf(b) ? -1 : 1
}
