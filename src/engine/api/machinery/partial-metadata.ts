import type { ObjectMeta } from '../generated/meta-v1'
import type { KubeObject } from '../object'

/** Reduces an object to its metadata: apimachinery's `meta.AsPartialObjectMetadata`. */
export function toPartialObjectMetadata(object: KubeObject): {
  readonly kind: 'PartialObjectMetadata'
  readonly apiVersion: 'meta.k8s.io/v1'
  readonly metadata: ObjectMeta
} {
  return {
    kind: 'PartialObjectMetadata',
    apiVersion: 'meta.k8s.io/v1',
    metadata: object.metadata,
  }
}
