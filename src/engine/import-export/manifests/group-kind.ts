import type { KubeObject } from '../../api/object'

/** The API group of an object. The empty string is the core group. */
export function groupOf({ apiVersion = '' }: Pick<KubeObject, 'apiVersion'>): string {
  return apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : ''
}

/**
 * An object's kind with its group, such as `Pod` or `Deployment.apps`: apimachinery's
 * `GroupKind.String`. A CRD can reuse the name of a built-in kind, but not its group.
 */
export function groupKindOf(object: Pick<KubeObject, 'apiVersion' | 'kind'>): string {
  const group = groupOf(object)
  return group === '' ? (object.kind ?? '') : `${object.kind}.${group}`
}
