import type { KubeObject } from '#engine/api/object'

/** Returns an object's `creationTimestamp`, as a sort key that never changes. */
export function createdAt(object: KubeObject): string {
  return object.metadata.creationTimestamp ?? ''
}
