// The rule "two things never have one name": a name gets its namespace if another namespace has that name too.
import { isSystemNamespace } from '../spec/system-namespaces'

interface Placed {
  readonly name: string
  readonly namespace?: string | undefined
}

/** The user's namespaces that have each name. It ignores kinds, because many sentences and cards leave them out. */
export type NameIndex = ReadonlyMap<string, ReadonlySet<string>>

export function indexNames(objects: Iterable<Placed>): NameIndex {
  const index = new Map<string, Set<string>>()
  for (const { name, namespace } of objects) {
    if (namespace && !isSystemNamespace(namespace))
      index.set(name, (index.get(name) ?? new Set<string>()).add(namespace))
  }
  return index
}

/**
 * Returns the namespace that an object's name needs. Undefined if the name is enough. A list that doesn't
 * know the other objects passes no index, and gets every namespace but `default`.
 */
export function neededNamespace(
  { name, namespace }: Placed,
  index?: NameIndex,
): string | undefined {
  if (!namespace) return undefined
  if (!index) return namespace === 'default' ? undefined : namespace
  // A StatefulSet's pod has the set's name with an ordinal.
  const places = index.get(name) ?? index.get(name.replace(/-\d+$/, '')) ?? []
  return [...places].some((other) => other !== namespace) ? namespace : undefined
}

/** Returns `web` or `web in dev`, for a sentence or a heading. */
export function distinctName(object: Placed, index?: NameIndex): string {
  const namespace = neededNamespace(object, index)
  return namespace ? `${object.name} in ${namespace}` : object.name
}
