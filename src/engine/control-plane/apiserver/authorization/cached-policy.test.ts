import { expect, it } from 'vitest'
import { rbacGroup } from '../../../api/rbac/policy'
import type { EtcdClient } from '../../etcd/client'
import type { CacheView } from '../cache/cache-view'
import { storagePrefix } from '../storage/keys'
import { CachedPolicy } from './cached-policy'

/** Returns a task function that finishes without waiting. */
const immediate = <A, T>(result: (argument: A) => T) =>
  function* (argument: A) {
    yield* []
    return result(argument)
  }

it('reads roles and bindings from their etcd keys while the watch cache is behind', () => {
  const role = { kind: 'ClusterRole', metadata: { name: 'reader' } }
  const binding = { kind: 'RoleBinding', metadata: { namespace: 'shop', name: 'readers' } }
  const stored = [
    { key: `${storagePrefix(rbacGroup, 'clusterroles')}reader`, value: role },
    { key: `${storagePrefix(rbacGroup, 'rolebindings')}shop/readers`, value: binding },
  ]
  const range = immediate(({ key }: { key: string }) => {
    const kvs = stored.filter((item) => item.key.startsWith(key))
    return { ok: true, value: { header: { revision: 2 }, kvs } }
  })
  const freshOrBehind = immediate(() => ({ ok: false, behind: { requested: 2, current: 1 } }))
  const cache = { revision: 1, freshOrBehind } as unknown as CacheView
  const policy = new CachedPolicy(cache, { range } as unknown as EtcdClient)
  expect(policy.refresh().next().done).toBe(true)
  expect(policy.role('', 'reader')).toBe(role)
  expect(policy.bindings('shop')).toEqual([binding])
})
