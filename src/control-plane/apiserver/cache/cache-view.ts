import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { EtcdFailure, KeyValue } from '../../etcd/client'
import type { ResourceCache } from './resource-cache'
import type { WatcherIndex } from './watcher-index'

export type Freshness =
  | { readonly ok: true }
  /** etcd could not tell the present revision. */
  | { readonly ok: false; readonly failure: EtcdFailure }
  /** The cache did not get there in time. */
  | { readonly ok: false; readonly behind: { readonly wanted: number; readonly current: number } }
  /** The cache is not filled yet. */
  | { readonly ok: false; readonly initializing: true }

/** A server's cache as those see it who answer requests. */
export interface CacheView {
  readonly revision: number
  readonly ready: boolean
  /** The cache of the resource stored below a prefix. */
  resource(prefix: string): ResourceCache
  /** Where to add who watches it. */
  watchersOf(resource: ResourceCache): WatcherIndex
  internal(key: string): KeyValue | undefined
  internalWithPrefix(prefix: string): IterableIterator<KeyValue>
  /** Waits until the first list from etcd is in, for at most the given time. */
  untilReady(timeout: Micros): Task<boolean>
  /** Waits until the cache shows every write acknowledged before the call. */
  fresh(): Task<Freshness>
  /** The same for those who can read past a cache that is behind. */
  freshOrBehind(): Task<Freshness>
  /** Waits until the cache has seen a revision. */
  reach(revision: number): Task<Freshness>
}
