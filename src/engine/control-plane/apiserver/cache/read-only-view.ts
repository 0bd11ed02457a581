import type { Clock } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { EtcdClient, KeyValue } from '../../etcd/client'
import type { CacheView, Freshness } from './cache-view'
import { waitAtMost } from './deadline'
import type { ResourceCache } from './resource-cache'
import { freshnessTimeout, type WatchCache } from './watch-cache'
import type { WatcherIndex } from './watcher-index'

/**
 * The view of the watch cache that serves the user's read-only requests. Reads through this view
 * don't affect the simulation run.
 */
export class ReadOnlyCacheView implements CacheView {
  readonly #cache: WatchCache
  /**
   * The clock for read-only requests. Like `#etcd`, it belongs to the simulation's mirror, so using
   * it doesn't affect the run.
   */
  readonly #clock: Clock
  readonly #etcd: EtcdClient

  constructor(cache: WatchCache, { clock, etcd }: { clock: Clock; etcd: EtcdClient }) {
    this.#cache = cache
    this.#clock = clock
    this.#etcd = etcd
  }

  get revision(): number {
    return this.#cache.revision
  }

  get ready(): boolean {
    return this.#cache.ready
  }

  get isAheadOfEtcd(): boolean {
    return this.#cache.isAheadOfEtcd
  }

  resource(prefix: string): ResourceCache {
    return this.#cache.peek(prefix)
  }

  watchersOf(resource: ResourceCache): WatcherIndex {
    return resource.readOnlyWatchers
  }

  internalKey(key: string): KeyValue | undefined {
    return this.#cache.internalKey(key)
  }

  internalKeysWithPrefix(prefix: string): IterableIterator<KeyValue> {
    return this.#cache.internalKeysWithPrefix(prefix)
  }

  *waitUntilReady(timeout: Micros): Task<boolean> {
    return yield* waitAtMost(this.#clock, this.#cache.initialized, timeout)
  }

  *waitUntilFresh(): Task<Freshness> {
    const etcdRevision = yield* this.#etcd.currentRevision()
    if (!etcdRevision.ok) return { ok: false, failure: etcdRevision }
    return yield* this.waitForRevision(etcdRevision.value)
  }

  /**
   * Checks whether the watch cache has caught up with etcd. Reports a stale cache as `behind`
   * instead of waiting, because the simulation clock may be paused.
   */
  *freshOrBehind(): Task<Freshness> {
    const etcdRevision = yield* this.#etcd.currentRevision()
    if (!etcdRevision.ok) return { ok: false, failure: etcdRevision }
    const { ready, revision: current } = this.#cache
    if (!ready) return yield* this.waitForRevision(etcdRevision.value)
    if (current >= etcdRevision.value) return { ok: true }
    return { ok: false, behind: { requested: etcdRevision.value, current } }
  }

  *waitForRevision(revision: number): Task<Freshness> {
    if (!this.ready && !(yield* this.waitUntilReady(freshnessTimeout))) {
      return { ok: false, initializing: true }
    }
    if (this.revision >= revision) return { ok: true }
    const { readOnlyWaiters } = this.#cache
    if (yield* readOnlyWaiters.wait(this.#clock, revision, freshnessTimeout)) return { ok: true }
    return { ok: false, behind: { requested: revision, current: this.revision } }
  }
}
