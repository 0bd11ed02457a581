import { type KubeObject, keyOf } from '../api/object'
import type { Reflector } from './reflector'

const versionOf = ({ metadata }: KubeObject): number => Number(metadata.resourceVersion)

/**
 * An informer's store, overlaid with the changes that the process has made or is about to make, so
 * that its next decision already builds on them: the scheduler's `AssumeCache`. The overlay has at
 * most one entry per stored object, by key, until the informer delivers a version that is as new.
 */
export class AssumeCache<T extends KubeObject> {
  readonly store: Reflector<T>
  readonly #assumed = new Map<string, T>()

  /** Create the cache before adding handlers that read it. */
  constructor(store: Reflector<T>) {
    this.store = store
    store.addHandler({
      onUpdate: (object) => {
        const assumed = this.#assumed.get(keyOf(object))
        if (assumed && versionOf(object) >= versionOf(assumed)) this.restore(assumed)
      },
      onDelete: (object) => this.#assumed.delete(keyOf(object)),
    })
  }

  get(key: string): T | undefined {
    return this.#assumed.get(key) ?? this.store.get(key)
  }

  /** Returns the current versions of the objects whose stored versions have the indexed value. */
  byIndex(name: string, value: string): T[] {
    return this.store.byIndex(name, value).map((object) => this.get(keyOf(object)) as T)
  }

  /** Overlays an object, unless the informer has delivered a newer version or its deletion. */
  assume(object: T): void {
    const stored = this.store.get(keyOf(object))
    if (stored && versionOf(stored) <= versionOf(object)) this.#assumed.set(keyOf(object), object)
  }

  /** Undoes `assume` for this version of an object. */
  restore(object: T): void {
    if (this.#assumed.get(keyOf(object)) === object) this.#assumed.delete(keyOf(object))
  }
}
