import { type KubeObject, keyOf } from '../../api/object'
import type { Reflector } from '../../client/reflector'
import type { SyncResult } from '../../client/work-queue'

/** A cache, as far as it has come. */
type Cache = Pick<Reflector<KubeObject>, 'resourceVersion'>

/** What a sync answers that came too early: it is tried again after a back-off, as after an error. */
export const cacheIsBehind: SyncResult = {
  ok: false,
  error: { code: 0, reason: '', message: 'the cache has not seen the last writes yet' },
}

/**
 * What a controller wrote for each of its objects. Until its caches have seen all of it, another
 * sync would decide from the past, and its writes would fail as conflicts. These are v1.36's gates
 * StaleControllerConsistencyReplicaSet, …DaemonSet, …StatefulSet and …Job; deletions do not count.
 */
export class OwnWrites {
  /** By the key of the controller's object: the last resource version that went to each cache. */
  readonly #last = new Map<string, Map<Cache, number>>()

  wrote(owner: KubeObject, cache: Cache, written: KubeObject): void {
    const key = keyOf(owner)
    let last = this.#last.get(key)
    if (!last) {
      last = new Map()
      this.#last.set(key, last)
    }
    const version = Number(written.metadata.resourceVersion)
    if (version > (last.get(cache) ?? 0)) last.set(cache, version)
  }

  areSeen(key: string): boolean {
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
