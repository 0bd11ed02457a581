import type { KubeObject } from '../../api/object'

/** Converts objects between a resource's storage version and another served version. */
export interface Conversion {
  /** The API group of the storage version. */
  readonly storedGroup: string
  fromStored(object: KubeObject): KubeObject
  toStored(object: KubeObject): KubeObject
  /** Compares two stored objects. Undefined selects the equality of Go's types. */
  readonly isEqual?: (a: KubeObject, b: KubeObject) => boolean
}
