import { type KubeObject, keyOf } from '../api/object'
import { type CauseRecord, unknownCause } from '../sim/causes'
import { deletionCause, versionCause } from './causes'
import type { WatchEvent } from './request'

/** Receives the changes to a store: client-go's `ResourceEventHandler`. */
export interface ChangeHandler<T> {
  onAdd?(object: T): void
  onUpdate?(object: T, old: T): void
  onDelete?(object: T): void
}

/**
 * The request that a reflector's caller must make next. A list requests a state not older than
 * `resourceVersion`: `0` (any state) at first, the last version seen on a relist, and the empty
 * string (the latest state) if the server lacks that version.
 */
export type ReflectorAction =
  | { readonly type: 'list'; readonly resourceVersion: string }
  | { readonly type: 'watch'; readonly resourceVersion: string }

/**
 * The state of a list-and-watch, without I/O: client-go's `Reflector` and `Indexer` in one. The
 * caller feeds it lists and watch events; it stores the objects and notifies handlers of changes.
 * An object with the same name and another UID is delivered as a delete and an add. SPEC.md has the
 * rules.
 */
export class Reflector<T extends KubeObject> {
  readonly #objects = new Map<string, T>()
  readonly #handlers: ChangeHandler<T>[] = []
  readonly #indexes: ObjectIndex<T>[] = []
  #resourceVersion = ''
  #listFrom = '0'
  #needsList = true
  #synced = false
  readonly #causes: CauseRecord | undefined

  /** With `causes`, each handler runs with the write that it is notified of as its cause (C23). */
  constructor(causes?: CauseRecord) {
    this.#causes = causes
  }

  get synced(): boolean {
    return this.#synced
  }

  get resourceVersion(): string {
    return this.#resourceVersion
  }

  get size(): number {
    return this.#objects.size
  }

  get(key: string): T | undefined {
    return this.#objects.get(key)
  }

  /** The stored objects, in the order in which they were added. */
  values(): IterableIterator<T> {
    return this.#objects.values()
  }

  /**
   * Adds an index in which each object has exactly one value. The index is built lazily, on its
   * first query.
   */
  addIndex(name: string, indexFunc: (object: T) => string): void {
    if (!this.#index(name)) this.#indexes.push(new ObjectIndex(name, indexFunc))
  }

  byIndex(name: string, value: string): T[] {
    const found: T[] = []
    const keys = this.#index(name)?.keys(value, this.#objects)
    if (!keys) return found
    for (const key of keys) found.push(this.#objects.get(key) as T)
    return found
  }

  #index(name: string): ObjectIndex<T> | undefined {
    for (const index of this.#indexes) if (index.name === name) return index
    return undefined
  }

  /** Adds a handler, and immediately calls its `onAdd` for every stored object. */
  addHandler(handler: ChangeHandler<T>): void {
    this.#handlers.push(handler)
    for (const object of this.#objects.values()) this.#notify([handler], object, undefined)
  }

  nextAction(): ReflectorAction {
    if (this.#needsList) return { type: 'list', resourceVersion: this.#listFrom }
    return { type: 'watch', resourceVersion: this.#resourceVersion }
  }

  /**
   * Replaces the stored objects with the result of a list, and notifies handlers of the
   * differences.
   */
  replace(items: readonly T[], resourceVersion: string): void {
    const staleKeys = new Set(this.#objects.keys())
    for (const item of items) {
      staleKeys.delete(keyOf(item))
      this.#put(item)
    }
    for (const key of staleKeys) this.#remove(key)
    this.#resourceVersion = resourceVersion
    this.#needsList = false
    this.#synced = true
  }

  /**
   * Marks the watch as expired. The next action is a list, not older than the last resourceVersion
   * seen.
   */
  expire(): void {
    this.#needsList = true
    if (this.#synced) this.#listFrom = this.#resourceVersion
  }

  /**
   * Makes the next list request the latest state. Call this if the server rejected the
   * resourceVersion as expired or too large.
   */
  listLatest(): void {
    this.#needsList = true
    this.#listFrom = ''
  }

  /**
   * Applies a watch event to the store. Returns false for an ERROR event, after which a relist is
   * required.
   */
  applyEvent(event: WatchEvent<T>): boolean {
    if (event.type === 'ERROR') {
      this.expire()
      return false
    }
    const { object } = event
    this.#resourceVersion = object.metadata.resourceVersion ?? this.#resourceVersion
    if (event.type === 'DELETED') this.#remove(keyOf(object), object)
    else if (event.type !== 'BOOKMARK') this.#put(object)
    return true
  }

  #put(object: T): void {
    const key = keyOf(object)
    let old = this.#objects.get(key)
    if (old) {
      const { resourceVersion, uid } = old.metadata
      if (resourceVersion === object.metadata.resourceVersion) return
      if (uid !== object.metadata.uid) {
        this.#remove(key)
        old = undefined
      }
    }
    this.#objects.set(key, object)
    for (const index of this.#indexes) index.move(key, old, object)
    if (this.#handlers.length > 0) this.#notify(this.#handlers, object, old)
  }

  #notify(handlers: readonly ChangeHandler<T>[], object: T, old: T | undefined): void {
    const causes = this.#causes
    const outer = causes?.current ?? unknownCause
    const cause = causes ? versionCause(causes, object) : unknownCause
    for (const handler of handlers) {
      if (causes) causes.current = cause
      if (old) handler.onUpdate?.(object, old)
      else handler.onAdd?.(object)
    }
    if (causes) causes.current = outer
  }

  #remove(key: string, finalState?: T): void {
    const old = this.#objects.get(key)
    if (!old) return
    this.#objects.delete(key)
    for (const index of this.#indexes) index.move(key, old, undefined)
    const causes = this.#causes
    const cause =
      causes && (finalState ? versionCause(causes, finalState) : deletionCause(causes, old))
    for (const handler of this.#handlers) {
      const notify = () => handler.onDelete?.(finalState ?? old)
      if (cause) causes.within(cause, notify)
      else notify()
    }
  }
}

/** An index from a value to the keys of the objects that have that value. */
class ObjectIndex<T> {
  readonly name: string
  readonly #indexFunc: (object: T) => string
  /** The object keys by indexed value. Undefined until the first query. */
  #keys: Map<string, Set<string>> | undefined

  constructor(name: string, indexFunc: (object: T) => string) {
    this.name = name
    this.#indexFunc = indexFunc
  }

  keys(value: string, objects: ReadonlyMap<string, T>): ReadonlySet<string> | undefined {
    if (!this.#keys) {
      this.#keys = new Map()
      for (const [key, object] of objects) this.#add(this.#keys, key, this.#indexFunc(object))
    }
    return this.#keys.get(value)
  }

  move(key: string, from: T | undefined, to: T | undefined): void {
    if (!this.#keys) return
    const before = from && this.#indexFunc(from)
    const after = to && this.#indexFunc(to)
    if (before === after) return
    if (before !== undefined) {
      const keys = this.#keys.get(before)
      keys?.delete(key)
      if (keys?.size === 0) this.#keys.delete(before)
    }
    if (after !== undefined) this.#add(this.#keys, key, after)
  }

  #add(index: Map<string, Set<string>>, key: string, value: string): void {
    const keys = index.get(value)
    if (keys) keys.add(key)
    else index.set(value, new Set([key]))
  }
}
