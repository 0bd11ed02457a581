// Finds objects of any kind in the page's tables.
import { type KubeObject, keyOf } from '#engine/api/object'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import type { ClusterStore } from './cluster-store'
import { groupKindOf, kindOfPlural, partsOfPath, typedKeyOf } from './object-path'
import { ObjectTable } from './table'

const tablesOf = (cluster: ClusterStore): readonly ObjectTable[] =>
  Object.values(cluster).filter((part) => part instanceof ObjectTable && part !== cluster.events)

/** Returns the objects of every kind that the page lists, apart from Events. */
export const listedObjects = (cluster: ClusterStore): readonly KubeObject[] =>
  tablesOf(cluster).flatMap((table) => table.all())

/** Returns the live object with the same kind, namespace and name. Undefined if no table has one. */
export function findListed<T extends KubeObject>(cluster: ClusterStore, object: T): T | undefined {
  const [key, typedKey] = [keyOf(object), typedKeyOf(object)]
  return tablesOf(cluster)
    .map((table) => table.get(key) ?? table.get(typedKey))
    .find((found) => found && groupKindOf(found) === groupKindOf(object)) as T | undefined
}

/** Returns the user's other namespaces that have an object with the same kind and name. */
export function otherNamespacesOf(cluster: ClusterStore, object: KubeObject): readonly string[] {
  const { name, namespace: own } = object.metadata
  if (!own) return []
  return cluster.namespaces
    .all()
    .map(({ metadata }) => metadata.name)
    .filter((namespace) => namespace !== own && !isSystemNamespace(namespace))
    .filter((namespace) => findListed(cluster, { ...object, metadata: { name, namespace } }))
}

/**
 * Returns ` in prod` if another namespace has an object of the same kind and name, and otherwise
 * an empty string. Buttons and dialogs append it to the object's name.
 */
export function namespaceSuffix(cluster: ClusterStore, path: string): string {
  const parts = partsOfPath(path)
  if (!parts) return ''
  const { group, version, resource, namespace, name } = parts
  const kind = kindOfPlural(resource, group)
  const object = { apiVersion: `${group}/${version}`, kind, metadata: { name, namespace } }
  return otherNamespacesOf(cluster, object).length > 0 ? ` in ${namespace}` : ''
}
