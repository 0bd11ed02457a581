import type { KubeObject } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'

/** Identifies an object in any API version. `namespace` is empty if it is cluster-scoped. */
export interface ObjectIdentifier {
  readonly type: string
  readonly namespace: string
  readonly name: string
}

export function nameOf(object: KubeObject): ObjectIdentifier {
  const { namespace = '', name } = object.metadata
  return { type: typeOf(object), namespace, name }
}

export function nodeId({ type, namespace, name }: ObjectIdentifier): string {
  return namespace ? `${type} ${namespace}/${name}` : `${type} ${name}`
}

export function idOf(object: KubeObject): string {
  return nodeId(nameOf(object))
}
