import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import type { KubeObject } from '#engine/api/object'
import { groupBy } from '#engine/std/group-by'
import { groupKindOf, pluralOf } from '../../session/objects/object-path'

export interface KindCount {
  readonly kind: string
  readonly count: number
}

/** Formats a count with its kind: `1 Pod`, `2 NetworkPolicies`. */
export function formatKindCount({ kind, count }: KindCount): string {
  const stem = kind.slice(0, -1)
  return `${count} ${count === 1 ? kind : stem + pluralOf(kind).slice(stem.length)}`
}

export function countByKind(objects: readonly KubeObject[]): readonly KindCount[] {
  const groups = groupBy(objects, ({ kind = '' }) => kind)
  return [...groups].map(([kind, { length }]) => ({ kind, count: length }))
}

/** Counts what a cascading delete of an object would remove among `watched`. */
export const countDependents = (
  root: KubeObject,
  watched: readonly KubeObject[],
): readonly KindCount[] => countByKind(deletedWith([root], watched))

/** Returns the objects in a Namespace, or those of a CRD's kind. Empty for any other object. */
export function contentsOf(
  root: KubeObject,
  watched: readonly KubeObject[],
): readonly KubeObject[] {
  if (root.kind === 'Namespace')
    return watched.filter(({ metadata }) => metadata.namespace === root.metadata.name)
  if (root.kind !== 'CustomResourceDefinition') return []
  const { group, names } = (root as CustomResourceDefinition).spec
  return watched.filter((object) => groupKindOf(object) === `${group}/${names.kind}`)
}

/**
 * Returns what a cascading delete of `roots` removes among `watched`: their contents, and each object
 * that is left without an owner.
 */
export function deletedWith(
  roots: readonly KubeObject[],
  watched: readonly KubeObject[],
): readonly KubeObject[] {
  const found = new Set(roots.flatMap((root) => contentsOf(root, watched)))
  const existing = new Set(watched.map(({ metadata }) => metadata.uid))
  const gone = new Set([...roots, ...found].map(({ metadata }) => metadata.uid))
  for (let before = -1; before !== found.size;) {
    before = found.size
    for (const object of watched) {
      const owners = (object.metadata.ownerReferences ?? []).map(({ uid }) => uid)
      const keepsOwner = owners.some((uid) => existing.has(uid) && !gone.has(uid))
      if (keepsOwner || !owners.some((uid) => gone.has(uid))) continue
      found.add(object)
      gone.add(object.metadata.uid)
    }
  }
  return [...found]
}
