// How much of each kind the page's tables hold. The simulator's tables always hold everything.
import type { ResourceRef } from '#engine/api/object'
import type { Derived } from '../sources/derive'

/** Unless the state is `listed`, an object may exist although its table doesn't have it. */
export type KindAccess =
  /** The table has the objects of the whole cluster. */
  | { readonly state: 'listed' }
  /** The table has the objects of these namespaces, because of RBAC or `--namespace`. */
  | { readonly state: 'partial'; readonly namespaces: readonly string[] }
  /** The first list hasn't finished. */
  | { readonly state: 'loading' }
  /** Every list returned 403. `message` is the API server's. */
  | { readonly state: 'forbidden'; readonly message: string }
  /** The cluster doesn't have this kind, in the version that the page reads. */
  | { readonly state: 'notServed' }
  /** The list fails for another reason, such as a broken conversion webhook. */
  | { readonly state: 'failed'; readonly message: string }
  /** The page doesn't list this kind, to limit its load on the API server. */
  | { readonly state: 'skipped' }

export type GroupKind = Pick<ResourceRef, 'group' | 'kind'>

/** The access to each kind, by `accessKeyOf`. Empty in the simulator. */
export type AccessByKind = {
  readonly [key: string]: KindAccess & { readonly resource: ResourceRef }
}

export type AccessSource = Derived<AccessByKind>

const LISTED: KindAccess = { state: 'listed' }

/** Returns `apps/Deployment`, or `/Pod` for a kind of the core group. */
export function accessKeyOf({ group, kind }: GroupKind): string {
  return `${group}/${kind}`
}

export function accessTo(access: AccessByKind, kind: GroupKind): KindAccess {
  return access[accessKeyOf(kind)] ?? LISTED
}

/**
 * Whether an object that its table lacks is known not to exist. Without a namespace, whether that
 * holds for the whole cluster.
 */
export function isComplete(access: KindAccess, namespace?: string): boolean {
  if (access.state === 'partial') return access.namespaces.includes(namespace ?? '')
  return access.state === 'listed' || access.state === 'notServed'
}
