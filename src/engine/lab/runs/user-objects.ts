// What the engine records about the user's objects, from which an export is computed.
import type { KubeObject } from '../../api/object'

/** An object that the user created, and that still exists. */
export interface UserObject {
  readonly live: KubeObject
  /** The body of the request that created the object: plain data, or a JSON or YAML string. */
  readonly requestBody: unknown
  /** The object's manifest as that request stored it, after defaulting and admission. */
  readonly created: KubeObject
  /** All of the user's updates since, as one merge patch. */
  readonly patch: { readonly [field: string]: unknown }
  /** The bodies of the user's latest updates of a Service. Empty for other kinds. */
  readonly updateBodies: readonly unknown[]
}

export interface UserObjectsInspection {
  readonly kind: 'userObjects'
  /** In the order of their creation. */
  readonly objects: readonly UserObject[]
  /** The kind and name of each object that the cluster created and the user changed. */
  readonly changed: readonly KubeObject[]
  /** The images that the user built or described. */
  readonly ownImages: readonly string[]
}
