import type { KubeObject } from '../../../api/object'

/** The object with a manifest's kind, namespace and name. Undefined if there is none. */
export function findObject(
  objects: readonly KubeObject[],
  { kind, metadata: { namespace = 'default', name } }: KubeObject,
): KubeObject | undefined {
  return objects.find(({ kind: other, metadata }) => {
    return (
      metadata.name === name && other === kind && (metadata.namespace ?? namespace) === namespace
    )
  })
}
