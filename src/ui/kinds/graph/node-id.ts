import type { KubeObject } from '../../../api/object'
import { kindOfPlural, pluralOf } from '../../session/objects/object-path'

/** Identifies an object in any API version. `namespace` is empty if it is cluster-scoped. */
export interface ObjectName {
  readonly type: string
  readonly namespace: string
  readonly name: string
}

/**
 * Returns a built-in kind, or `Kind.group` for a custom one, so that a custom kind that is also
 * called Service is never read as the built-in one.
 */
export function typeOf(object: Pick<KubeObject, 'apiVersion' | 'kind'>): string {
  const { apiVersion = '', kind = '' } = object
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')))
  const isBuiltIn =
    !group.includes('.') || (group.endsWith('.k8s.io') && kindOfPlural(pluralOf(kind)))
  return isBuiltIn ? kind : `${kind}.${group}`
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
