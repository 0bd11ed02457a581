import type { KubeObject } from '../../../api/object'

/**
 * The objects of one namespace, sorted by name as etcd sorts their keys. The sorted list is built
 * lazily.
 */
class NamespaceObjects {
  readonly byName = new Map<string, KubeObject>()
  /**
   * The namespace's object names in sorted order. Undefined if a name was added or removed since
   * the last sort.
   */
  #names: readonly string[] | undefined
  /**
   * The namespace's objects, sorted by name. Callers share this array, so it is never mutated.
   * Undefined if an object has changed since the array was built.
   */
  #items: readonly KubeObject[] | undefined

  put(name: string, object: KubeObject): KubeObject | undefined {
    const before = this.byName.get(name)
    this.byName.set(name, object)
    if (!before) this.#names = undefined
    this.#items = undefined
    return before
  }

  remove(name: string): KubeObject | undefined {
    const before = this.byName.get(name)
    if (!before) return undefined
    this.byName.delete(name)
    this.#names = undefined
    this.#items = undefined
    return before
  }

  get items(): readonly KubeObject[] {
    if (this.#items) return this.#items
    this.#names ??= [...this.byName.keys()].sort()
    this.#items = this.#names.map((name) => this.byName.get(name) as KubeObject)
    return this.#items
  }
}

const noObjects: readonly KubeObject[] = []

/**
 * All objects of one resource, grouped by namespace and listed in etcd key order. Cluster-scoped
 * objects have the namespace ''.
 */
export class OrderedObjects {
  readonly #namespaces = new Map<string, NamespaceObjects>()
  /** The namespaces in etcd key order, in which `a-b/` comes before `a/`. */
  #order: string[] = []
  #all: readonly KubeObject[] | undefined
  #size = 0

  get size(): number {
    return this.#size
  }

  get(namespace: string, name: string): KubeObject | undefined {
    return this.#namespaces.get(namespace)?.byName.get(name)
  }

  /** Returns the objects with this name, at most one per namespace. */
  findByName(name: string): readonly KubeObject[] {
    return this.#order.flatMap((namespace) => this.get(namespace, name) ?? [])
  }

  put(namespace: string, name: string, object: KubeObject): KubeObject | undefined {
    let objects = this.#namespaces.get(namespace)
    if (!objects) {
      objects = new NamespaceObjects()
      this.#namespaces.set(namespace, objects)
      this.#order.push(namespace)
      this.#order.sort(compareNamespaces)
    }
    const before = objects.put(name, object)
    if (!before) this.#size++
    this.#all = undefined
    return before
  }

  remove(namespace: string, name: string): KubeObject | undefined {
    const objects = this.#namespaces.get(namespace)
    const before = objects?.remove(name)
    if (!objects || !before) return undefined
    this.#size--
    if (objects.byName.size === 0) {
      this.#namespaces.delete(namespace)
      this.#order = this.#order.filter((other) => other !== namespace)
    }
    this.#all = undefined
    return before
  }

  /**
   * Lists the objects of a namespace in key order, or of all namespaces if `namespace` is
   * undefined. The array is an immutable snapshot that callers share until the next change.
   */
  list(namespace: string | undefined): readonly KubeObject[] {
    if (namespace !== undefined) return this.#namespaces.get(namespace)?.items ?? noObjects
    this.#all ??=
      this.#order.length === 1
        ? (this.#namespaces.get(this.#order[0] as string)?.items ?? noObjects)
        : this.#order.flatMap((name) => this.#namespaces.get(name)?.items ?? noObjects)
    return this.#all
  }
}

export function objectKey(namespace: string, name: string): string {
  return namespace === '' ? name : `${namespace}/${name}`
}

function compareNamespaces(a: string, b: string): number {
  const x = `${a}/`
  const y = `${b}/`
  return x < y ? -1 : x > y ? 1 : 0
}
