import { type KubeObject, keyOf } from '../../api/object'
import type { Reflector } from '../../client/reflector'
import { syncError } from '../../client/result'
import type { SyncResult } from '../../client/work-queue'

/**
 * The part of an informer cache that staleness checks need: the last resource version that it has
 * observed.
 */
type Cache = Pick<Reflector<KubeObject>, 'resourceVersion'>

/**
 * The result of a sync that finds its caches stale. The key is retried with backoff, as after any
 * error.
 */
export const cacheIsBehind: SyncResult = syncError('the cache has not seen the last writes yet')

/**
 * Tracks a controller's writes for each owner, so that a sync can wait until the caches have
 * observed them. A sync on stale caches would make outdated decisions and get conflicts. Deletions
 * are not tracked. Upstream's `ConsistencyStore`, behind v1.36's StaleControllerConsistency feature
 * gates for ReplicaSet, DaemonSet, StatefulSet and Job.
 */
export class ConsistencyStore {
  /** For each owner's key, the highest written resource version that each cache must reach. */
  readonly #last = new Map<string, Map<Cache, number>>()

  recordWrite(owner: KubeObject, cache: Cache, written: KubeObject): void {
    const key = keyOf(owner)
    let last = this.#last.get(key)
    if (!last) {
      last = new Map()
      this.#last.set(key, last)
    }
    const version = Number(written.metadata.resourceVersion)
    if (version > (last.get(cache) ?? 0)) last.set(cache, version)
  }

  isCaughtUp(key: string): boolean {
    const last = this.#last.get(key)
    if (!last) return true
    for (const [cache, version] of last) if (Number(cache.resourceVersion) < version) return false
    this.#last.delete(key)
    return true
  }

  forget(key: string): void {
    this.#last.delete(key)
  }
}
