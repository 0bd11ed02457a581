import type { KubeObject } from '../../../api/object'
import { type Micros, seconds } from '../../../sim/time'
import type { ObjectKey } from '../storage/keys'
import { CacheEvent, storedKeys } from './cache-event'
import { ObjectsByNode } from './objects-by-node'
import { OrderedObjects } from './ordered-objects'
import { matchesFilter, type ObjectFilter, type Watcher } from './watcher'
import { WatcherIndex } from './watcher-index'

/**
 * The number of recent events that each resource always retains for watches from an older
 * resourceVersion. More are retained while they are younger than `eventFreshDuration`, as with
 * upstream's dynamically sized watch cache.
 */
export const historyEventsMin = 100
const historyEventsMax = 16_384
/** Events younger than this stay in the history, up to `historyEventsMax`. */
const eventFreshDuration: Micros = seconds(75)

/**
 * The objects of one resource, their recent events and their watchers: upstream's per-resource
 * `watchCache`.
 */
export class ResourceCache {
  readonly objects = new OrderedObjects()
  /** Whether any object has been encrypted at rest since the cache was filled. */
  hasEncrypted = false
  /** Recent events, oldest first. Events before `#head` have been evicted. */
  #history: CacheEvent[] = []
  #head = 0
  /** The etcd revision after which the resource's event history is complete. */
  #floor: number
  readonly watchers: WatcherIndex
  /**
   * The watchers that the user's read-only requests opened. The simulation run must not depend on
   * them.
   */
  readonly readOnlyWatchers: WatcherIndex
  readonly #byNode: ObjectsByNode | undefined

  constructor(floor: number, indexesNodes: boolean) {
    this.#floor = floor
    if (indexesNodes) this.#byNode = new ObjectsByNode()
    this.watchers = new WatcherIndex(indexesNodes)
    this.readOnlyWatchers = new WatcherIndex(indexesNodes)
  }

  /** The oldest revision from which a watch can start. */
  get floor(): number {
    return this.#floor
  }

  /** The revision of the resource's last event, or `floor` if the history is empty. */
  get lastRevision(): number {
    return this.#history.at(-1)?.revision ?? this.#floor
  }

  /** Adds an object from a list of etcd, without emitting an event. */
  seed({ namespace, name, full }: ObjectKey, object: KubeObject): void {
    const before = this.objects.put(namespace, name, object)
    this.hasEncrypted ||= storedKeys.has(object)
    this.#byNode?.update(full, before, object)
  }

  /** Returns the pods on a node, in no particular order. Empty for other resources. */
  podsOn(node: string): Iterable<KubeObject> {
    return this.#byNode?.values(node) ?? []
  }

  /** Returns the objects that match a filter, in key order. */
  find(filter: ObjectFilter): KubeObject[] {
    const { namespace, name, nodeName } = filter
    let candidates = name === undefined ? undefined : this.objects.findByName(name)
    if (nodeName) candidates ??= this.#byNode?.list(nodeName)
    return (candidates ?? this.objects.list(namespace)).filter((object) =>
      matchesFilter(filter, object),
    )
  }

  /**
   * Applies a put, or a delete if `object` is undefined, and offers the event to the watchers.
   * Watchers that need a flush are appended to `touched`.
   */
  apply(
    { namespace, name, full }: ObjectKey,
    object: KubeObject | undefined,
    position: { readonly revision: number; readonly time: Micros },
    touched: Watcher[],
  ): void {
    const before = object
      ? this.objects.put(namespace, name, object)
      : this.objects.remove(namespace, name)
    if (!object && !before) return
    if (object) this.hasEncrypted ||= storedKeys.has(object)
    this.#byNode?.update(full, before, object)
    const { revision, time } = position
    const event = new CacheEvent({ revision, time, namespace, name, after: object, before })
    this.#appendToHistory(event)
    if (this.watchers.size > 0) this.watchers.offer(event, touched)
    if (this.readOnlyWatchers.size > 0) this.readOnlyWatchers.offer(event, touched)
  }

  /** Yields the events after a revision, oldest first. The revision must not be below `floor`. */
  *eventsSince(revision: number): IterableIterator<CacheEvent> {
    const history = this.#history
    let low = this.#head
    let high = history.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((history[middle] as CacheEvent).revision <= revision) low = middle + 1
      else high = middle
    }
    for (let i = low; i < history.length; i++) yield history[i] as CacheEvent
  }

  #appendToHistory(event: CacheEvent): void {
    const history = this.#history
    history.push(event)
    for (let count = history.length - this.#head; count > historyEventsMin; count--) {
      const oldest = history[this.#head] as CacheEvent
      if (count <= historyEventsMax && event.time - oldest.time < eventFreshDuration) break
      this.#floor = oldest.revision
      this.#head++
    }
    if (this.#head > historyEventsMin && this.#head * 2 > history.length) {
      this.#history = history.slice(this.#head)
      this.#head = 0
    }
  }
}
