import type { KubeObject } from '../../../api/object'
import type { WatchEvent } from '../../../client/request'
import type { CacheEvent } from './cache-event'

/** The selection of a list or watch. An object must match every field that is set. */
export interface ObjectFilter {
  readonly namespace?: string
  /** The object's name, from a `metadata.name=…` field selector or from the request path. */
  readonly name?: string
  /** The pod's node, from a `spec.nodeName=…` field selector. */
  readonly nodeName?: string
  /**
   * Evaluates the label selector, and the field selector terms that the filter's other fields don't
   * cover. Undefined if there are none.
   */
  readonly matches?: (object: KubeObject) => boolean
}

/** A watcher's key in `WatcherIndex`, derived from the most selective field of its filter. */
export type WatcherBucket = string

export const unfilteredBucket: WatcherBucket = '*'
export const nameBucket = (namespace: string | undefined, name: string): WatcherBucket =>
  `n:${namespace ?? '*'}/${name}`
export const nodeBucket = (nodeName: string): WatcherBucket => nodeName
export const namespaceBucket = (namespace: string): WatcherBucket => `s:${namespace}`

export function bucketOf(filter: ObjectFilter): WatcherBucket {
  if (filter.name !== undefined) return nameBucket(filter.namespace, filter.name)
  if (filter.nodeName !== undefined) return nodeBucket(filter.nodeName)
  if (filter.namespace !== undefined) return namespaceBucket(filter.namespace)
  return unfilteredBucket
}

/**
 * One client's watch of one resource: upstream's `cacheWatcher`. Events are buffered until `flush`
 * sends them.
 */
export class Watcher {
  readonly filter: ObjectFilter
  readonly bucket: WatcherBucket
  readonly wantsBookmarks: boolean
  /**
   * The etcd revision at which the watch starts. The client already has all events up to and
   * including it.
   */
  readonly startRevision: number
  readonly #deliver: (events: readonly WatchEvent<KubeObject>[]) => void
  /** Terminates the watch's stream. Called when the cache relists or the server shuts down. */
  readonly end: () => void
  /** Sends the client a BOOKMARK event with the cache's current revision. */
  readonly bookmark: () => void
  #pending: WatchEvent<KubeObject>[] | undefined

  constructor(options: {
    readonly filter: ObjectFilter
    readonly startRevision: number
    readonly wantsBookmarks: boolean
    readonly deliver: (events: readonly WatchEvent<KubeObject>[]) => void
    readonly end: () => void
    readonly bookmark: () => void
  }) {
    this.filter = options.filter
    this.bucket = bucketOf(options.filter)
    this.startRevision = options.startRevision
    this.wantsBookmarks = options.wantsBookmarks
    this.#deliver = options.deliver
    this.end = options.end
    this.bookmark = options.bookmark
  }

  get hasPending(): boolean {
    return this.#pending !== undefined
  }

  /** Buffers an event if it matches this watch. Returns whether the event was buffered. */
  offer(event: CacheEvent): boolean {
    if (event.revision <= this.startRevision) return false
    const { filter } = this
    if (filter.namespace !== undefined && filter.namespace !== event.namespace) return false
    if (filter.name !== undefined && filter.name !== event.name) return false
    const watchEvent = event.toWatchEvent(
      this.#matchesSelectors(event.before),
      this.#matchesSelectors(event.after),
    )
    if (!watchEvent) return false
    this.push(watchEvent)
    return true
  }

  push(event: WatchEvent<KubeObject>): void {
    if (this.#pending) this.#pending.push(event)
    else this.#pending = [event]
  }

  flush(): void {
    const events = this.#pending
    if (!events) return
    this.#pending = undefined
    this.#deliver(events)
  }

  #matchesSelectors(object: KubeObject | undefined): boolean {
    if (!object) return false
    const { nodeName, matches } = this.filter
    if (nodeName !== undefined && nodeNameOf(object) !== nodeName) return false
    return matches === undefined || matches(object)
  }
}

export function nodeNameOf(object: KubeObject): string {
  const { spec } = object as { readonly spec?: { readonly nodeName?: string } }
  return spec?.nodeName ?? ''
}

/**
 * Whether an object matches a list or watch filter: its namespace, name, node name and selectors.
 */
export function matchesFilter(filter: ObjectFilter, object: KubeObject): boolean {
  const { namespace, name } = object.metadata
  if (filter.namespace !== undefined && filter.namespace !== (namespace ?? '')) return false
  if (filter.name !== undefined && filter.name !== name) return false
  if (filter.nodeName !== undefined && nodeNameOf(object) !== filter.nodeName) return false
  return filter.matches === undefined || filter.matches(object)
}
