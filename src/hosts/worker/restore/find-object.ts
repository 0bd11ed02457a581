import type { KubeObject } from '#engine/api/object'

/** The object with a manifest's group, kind, namespace and name. Undefined if there is none. */
export function findObject(
  objects: readonly KubeObject[],
  manifest: KubeObject,
): KubeObject | undefined {
  const { namespace = 'default', name } = manifest.metadata
  return objects.find((object) => {
    const { metadata } = object
    return (
      metadata.name === name &&
      isSameKind(object, manifest) &&
      (metadata.namespace ?? namespace) === namespace
    )
  })
}

/** A CRD can reuse the name of a built-in kind. A reference without an `apiVersion` matches both. */
function isSameKind(object: KubeObject, { apiVersion, kind }: KubeObject): boolean {
  const groupOf = (groupVersion = '') => groupVersion.replace(/\/?[^/]*$/, '')
  return object.kind === kind && (!apiVersion || groupOf(object.apiVersion) === groupOf(apiVersion))
}
