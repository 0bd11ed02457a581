import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { EtcdFailure, KeyValue } from '../../etcd/client'
import type { ResourceCache } from './resource-cache'
import type { WatcherIndex } from './watcher-index'

/** The result of waiting for the watch cache to reach a revision. */
export type Freshness =
  | { readonly ok: true }
  /** The request for etcd's current revision failed. */
  | { readonly ok: false; readonly failure: EtcdFailure }
  /** The watch cache did not reach the requested revision in time. */
  | {
      readonly ok: false
      readonly behind: { readonly requested: number; readonly current: number }
    }
  /** The watch cache has not finished its initial list. */
  | { readonly ok: false; readonly initializing: true }

/** The watch cache as request handlers use it. */
export interface CacheView {
  readonly revision: number
  readonly ready: boolean
  /** Whether etcd has been restored to an older revision than the cache has. */
  readonly isAheadOfEtcd: boolean
  /** Returns the cache of the resource stored under an etcd key prefix. */
  resource(prefix: string): ResourceCache
  /**
   * Returns the `WatcherIndex` to which new watches of a resource are added. Read-only requests use
   * a separate index.
   */
  watchersOf(resource: ResourceCache): WatcherIndex
  /**
   * Returns a cached etcd key that holds no API object, such as a master lease. Undefined if the
   * key does not exist.
   */
  internalKey(key: string): KeyValue | undefined
  internalKeysWithPrefix(prefix: string): IterableIterator<KeyValue>
  /** Waits for the initial list from etcd. Returns false on timeout. */
  waitUntilReady(timeout: Micros): Task<boolean>
  /** Waits until the cache reflects every write acknowledged before the call. */
  waitUntilFresh(): Task<Freshness>
  /**
   * Like `waitUntilFresh`, for callers that fall back to etcd when the cache is behind. May return
   * `behind` without waiting.
   */
  freshOrBehind(): Task<Freshness>
  /** Waits until the cache has reached a revision, for up to `freshnessTimeout`. */
  waitForRevision(revision: number): Task<Freshness>
}
