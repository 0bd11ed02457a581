import type { Derived } from './derive'
import { shareStructure } from './structural-sharing'

/** A source whose owner sets its value. Setting deeply equal plain data is not a change. */
export class MutableSource<T> implements Derived<T> {
  version = 0
  readonly #listeners = new Set<() => void>()
  #value: T

  constructor(value: T) {
    this.#value = value
  }

  readonly get = (): T => this.#value

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  set(value: T): void {
    const shared = shareStructure(this.#value, value)
    if (shared === this.#value) return
    this.#value = shared
    this.version += 1
    for (const listener of [...this.#listeners]) listener()
  }
}
