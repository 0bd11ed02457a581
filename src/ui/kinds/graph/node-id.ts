import type { KubeObject } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'

/** Identifies an object in any API version. `namespace` is empty if it is cluster-scoped. */
export interface ObjectName {
  readonly type: string
  readonly namespace: string
  readonly name: string
}

export function nameOf(object: KubeObject): ObjectName {
  const { namespace = '', name } = object.metadata
  return { type: typeOf(object), namespace, name }
}

export function nodeId({ type, namespace, name }: ObjectName): string {
  return namespace ? `${type} ${namespace}/${name}` : `${type} ${name}`
}

export function idOf(object: KubeObject): string {
  return nodeId(nameOf(object))
}
