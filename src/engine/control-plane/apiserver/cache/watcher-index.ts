import type { CacheEvent } from './cache-event'
import {
  nameBucket,
  namespaceBucket,
  nodeBucket,
  nodeNameOf,
  unfilteredBucket,
  type Watcher,
  type WatcherBucket,
} from './watcher'

/**
 * The watchers of one resource, indexed by name, node or namespace so that an event reaches only
 * those it may match: upstream's `indexedWatchers`.
 */
export class WatcherIndex {
  readonly #indexesNodes: boolean
  readonly #buckets = new Map<WatcherBucket, Set<Watcher>>()
  size = 0
  /**
   * The number of watchers that filter by name. `#namespaceWatchers` counts the remaining watchers
   * that filter by namespace.
   */
  #nameWatchers = 0
  #namespaceWatchers = 0

  constructor(indexesNodes: boolean) {
    this.#indexesNodes = indexesNodes
  }

  add(watcher: Watcher): void {
    let bucket = this.#buckets.get(watcher.bucket)
    if (!bucket) {
      bucket = new Set()
      this.#buckets.set(watcher.bucket, bucket)
    }
    bucket.add(watcher)
    this.#count(watcher, 1)
  }

  remove(watcher: Watcher): void {
    const bucket = this.#buckets.get(watcher.bucket)
    if (!bucket?.delete(watcher)) return
    this.#count(watcher, -1)
    if (bucket.size === 0) this.#buckets.delete(watcher.bucket)
  }

  *all(): IterableIterator<Watcher> {
    for (const bucket of this.#buckets.values()) yield* bucket
  }

  /**
   * Offers an event to the watchers that may match it. A watcher that gets its first pending event
   * is appended to `touched`, for the caller to flush.
   */
  offer(event: CacheEvent, touched: Watcher[]): void {
    const { namespace, name, before, after } = event
    this.#offerTo(unfilteredBucket, event, touched)
    if (this.#namespaceWatchers > 0 && namespace !== '') {
      this.#offerTo(namespaceBucket(namespace), event, touched)
    }
    if (this.#nameWatchers > 0) {
      if (namespace !== '') this.#offerTo(nameBucket(namespace, name), event, touched)
      this.#offerTo(nameBucket(undefined, name), event, touched)
    }
    if (!this.#indexesNodes) return
    const nodeBefore = before ? nodeNameOf(before) : ''
    const nodeAfter = after ? nodeNameOf(after) : nodeBefore
    this.#offerTo(nodeBucket(nodeAfter), event, touched)
    if (before && nodeBefore !== nodeAfter) this.#offerTo(nodeBucket(nodeBefore), event, touched)
  }

  #offerTo(bucket: WatcherBucket, event: CacheEvent, touched: Watcher[]): void {
    const watchers = this.#buckets.get(bucket)
    if (!watchers) return
    for (const watcher of watchers) {
      const hadPending = watcher.hasPending
      if (watcher.offer(event) && !hadPending) touched.push(watcher)
    }
  }

  #count({ filter }: Watcher, delta: 1 | -1): void {
    this.size += delta
    if (filter.name !== undefined) this.#nameWatchers += delta
    else if (filter.namespace !== undefined) this.#namespaceWatchers += delta
  }
}
