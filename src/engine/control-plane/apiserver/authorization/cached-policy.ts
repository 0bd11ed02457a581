import type { ClusterRole, Role } from '../../../api/generated/rbac-v1'
import type { KubeObject } from '../../../api/object'
import { type Binding, policyOf, type RbacPolicy, rbacGroup } from '../../../api/rbac/policy'
import type { Task } from '../../../sim/task'
import { type EtcdClient, prefixEnd } from '../../etcd/client'
import type { CacheView } from '../cache/cache-view'
import { storagePrefix } from '../storage/keys'

const rolesPrefix = storagePrefix(rbacGroup, 'roles')
const clusterRolesPrefix = storagePrefix(rbacGroup, 'clusterroles')
const bindingsPrefix = storagePrefix(rbacGroup, 'rolebindings')
const clusterBindingsPrefix = storagePrefix(rbacGroup, 'clusterrolebindings')

/** The RBAC objects in an API server's watch cache. Upstream's authorizer reads informers. */
export class CachedPolicy implements RbacPolicy {
  readonly #cache: CacheView
  readonly #etcd: EtcdClient
  /** The objects that `refresh` read from etcd. Undefined if the watch cache is at least as new. */
  #snapshot: { readonly revision: number; readonly policy: RbacPolicy } | undefined

  constructor(cache: CacheView, etcd: EtcdClient) {
    this.#cache = cache
    this.#etcd = etcd
  }

  bindings(namespace: string): readonly Binding[] {
    const newer = this.#newerPolicy()
    if (newer) return newer.bindings(namespace)
    const { objects } = this.#cache.resource(namespace ? bindingsPrefix : clusterBindingsPrefix)
    return objects.list(namespace) as readonly Binding[]
  }

  role(namespace: string, name: string): Role | ClusterRole | undefined {
    const newer = this.#newerPolicy()
    if (newer) return newer.role(namespace, name)
    const { objects } = this.#cache.resource(namespace ? rolesPrefix : clusterRolesPrefix)
    return objects.get(namespace, name)
  }

  /**
   * Waits until the policy reflects every acknowledged write. Reads from etcd if the watch cache
   * can't catch up, as when the clock is paused.
   */
  *refresh(): Task<void> {
    const freshness = yield* this.#cache.freshOrBehind()
    if (!('behind' in freshness)) return
    const objects: KubeObject[] = []
    let revision: number | undefined
    for (const key of [rolesPrefix, clusterRolesPrefix, bindingsPrefix, clusterBindingsPrefix]) {
      const result = yield* this.#etcd.range({ key, rangeEnd: prefixEnd(key) })
      if (!result.ok) return
      revision ??= result.value.header.revision
      for (const { value } of result.value.kvs) objects.push(value as KubeObject)
    }
    if (revision === undefined || revision <= (this.#snapshot?.revision ?? 0)) return
    this.#snapshot = { revision, policy: policyOf(objects) }
  }

  #newerPolicy(): RbacPolicy | undefined {
    if (!this.#snapshot) return undefined
    if (this.#snapshot.revision <= this.#cache.revision) this.#snapshot = undefined
    return this.#snapshot?.policy
  }
}
