import { type KubeObject, keyOf } from '#engine/api/object'

type Listener = () => void

/**
 * One object before and after a flush. `before` is undefined if it was added, and `now` if it was
 * deleted.
 */
export interface TableChange<T> {
  readonly key: string
  readonly before: T | undefined
  readonly now: T | undefined
}

/** An object as a reflector delivered it. */
export interface Delivery<T> {
  readonly object: T
  readonly isDeleted: boolean
  /** False if a list contained the object, or no longer contained it. */
  readonly isWatchEvent: boolean
}

type DeliveryListener<T> = (delivery: Delivery<T>) => void
type ChangeListener<T> = (changes: readonly TableChange<T>[]) => void

/** A flush with more changes than this re-sorts all keys instead of inserting each one. */
const RESORT_THRESHOLD = 100
/** The number of recent flushes whose changed keys `changedSince` can return. */
const CHANGE_HISTORY_MAX = 16

/**
 * The objects of one kind by `namespace/name`, like client-go's `cache.Store`. Changes are buffered
 * and become visible together in `flush`, so that readers see one consistent state between flushes.
 */
export class ObjectTable<T extends KubeObject = KubeObject> {
  #objects = new Map<string, T>()
  readonly #pending = new Map<string, T | undefined>()
  readonly #keyListeners = new Map<string, Set<Listener>>()
  readonly #listeners = new Set<Listener>()
  readonly #changeListeners = new Set<ChangeListener<T>>()
  readonly #deliveryListeners = new Set<DeliveryListener<T>>()
  readonly #onPending: () => void
  readonly #keyOf: (object: T) => string
  readonly #isSame: typeof hasSameVersion
  /** The keys in sorted order. Undefined after a large flush, until `all` sorts them again. */
  #keys: string[] | undefined = []
  #all: readonly T[] | undefined
  #version = 0
  /** The keys that each recent flush changed, oldest flush first. */
  readonly #changeHistory: (readonly string[])[] = []
  #hasList = false
  #isListed = false

  /**
   * `onPending` is called when the first change since the last flush arrives. Replacing an object
   * with one that passes `isSame` is not a change.
   */
  constructor(
    onPending: () => void,
    keyFunction: (object: T) => string = keyOf,
    isSame = hasSameVersion,
  ) {
    this.#isSame = isSame
    this.#onPending = onPending
    this.#keyOf = keyFunction
  }

  /** Whether the initial list is complete and flushed, like an informer's `HasSynced`. */
  get isListed(): boolean {
    return this.#isListed
  }

  get(key: string): T | undefined {
    return this.#objects.get(key)
  }

  /** Every object, sorted by key. Returns the same array until something changes. */
  all(): readonly T[] {
    this.#keys ??= [...this.#objects.keys()].sort()
    this.#all ??= this.#keys.map((key) => this.#objects.get(key)!)
    return this.#all
  }

  /** The table's version, which increases with each flush that changes an object. */
  get version(): number {
    return this.#version
  }

  /**
   * The keys that changed since `version`. Undefined if that version is older than the retained
   * history.
   */
  changedSince(version: number): ReadonlySet<string> | undefined {
    const flushes = this.#version - version
    if (flushes > this.#changeHistory.length) return undefined
    return new Set(flushes > 0 ? this.#changeHistory.slice(-flushes).flat() : [])
  }

  put(object: T, isWatchEvent = false): void {
    this.#buffer(this.#keyOf(object), object)
    this.#deliver(object, false, isWatchEvent)
  }

  remove(object: T, isWatchEvent = false): void {
    this.#buffer(this.#keyOf(object), undefined)
    this.#deliver(object, true, isWatchEvent)
  }

  /** Ends a full list: removes every object whose key is not in `keys`. */
  retain(keys: ReadonlySet<string>): void {
    this.#hasList = true
    this.#onPending()
    for (const [key, object] of this.#pending) if (object && !keys.has(key)) this.remove(object)
    for (const [key, object] of this.#objects) {
      if (!keys.has(key) && !this.#pending.has(key)) this.remove(object)
    }
  }

  subscribe(listener: Listener): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /**
   * Reports the changes of each flush in arrival order. The listener runs during the flush, before
   * other tables have flushed, so it should only record them.
   */
  subscribeChanges(listener: ChangeListener<T>): () => void {
    this.#changeListeners.add(listener)
    return () => this.#changeListeners.delete(listener)
  }

  /** Reports each version of an object on arrival. A flush reports only the last one. */
  subscribeDeliveries(listener: DeliveryListener<T>): () => void {
    this.#deliveryListeners.add(listener)
    return () => this.#deliveryListeners.delete(listener)
  }

  subscribeKey(key: string, listener: Listener): () => void {
    const set = this.#keyListeners.get(key) ?? new Set()
    this.#keyListeners.set(key, set)
    set.add(listener)
    return () => {
      set.delete(listener)
      if (set.size === 0) this.#keyListeners.delete(key)
    }
  }

  /**
   * Makes the buffered changes visible. Returns the listeners that the caller must notify once
   * every table has flushed.
   */
  flush(): Listener[] {
    this.#isListed = this.#hasList
    if (this.#pending.size === 0) return []
    const toNotify = new Set<Listener>()
    const changes: TableChange<T>[] = []
    if (this.#pending.size > RESORT_THRESHOLD) this.#keys = undefined
    for (const [key, object] of this.#pending) {
      const before = this.#objects.get(key)
      if (object === before || (before && object && this.#isSame(before, object))) continue
      if (object) this.#objects.set(key, object)
      else this.#objects.delete(key)
      if (!before !== !object) this.#updateSortedKeys(key, object !== undefined)
      for (const listener of this.#keyListeners.get(key) ?? []) toNotify.add(listener)
      changes.push({ key, before, now: object })
    }
    this.#pending.clear()
    if (changes.length === 0) return []
    this.#all = undefined
    this.#version += 1
    this.#changeHistory.push(changes.map(({ key }) => key))
    if (this.#changeHistory.length > CHANGE_HISTORY_MAX) this.#changeHistory.shift()
    for (const listener of [...this.#changeListeners]) listener(changes)
    return [...toNotify, ...this.#listeners]
  }

  #updateSortedKeys(key: string, added: boolean): void {
    const keys = this.#keys
    if (!keys) return
    let low = 0
    let high = keys.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (keys[middle]! < key) low = middle + 1
      else high = middle
    }
    keys.splice(low, added ? 0 : 1, ...(added ? [key] : []))
  }

  #deliver(object: T, isDeleted: boolean, isWatchEvent: boolean): void {
    for (const listener of this.#deliveryListeners) listener({ object, isDeleted, isWatchEvent })
  }

  #buffer(key: string, object: T | undefined): void {
    const first = this.#pending.size === 0
    this.#pending.set(key, object)
    if (first) this.#onPending()
  }
}

export function hasSameVersion(a: KubeObject, b: KubeObject): boolean {
  const version = a.metadata.resourceVersion
  return (
    version !== undefined &&
    version === b.metadata.resourceVersion &&
    a.metadata.uid === b.metadata.uid
  )
}
