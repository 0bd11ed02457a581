import type { DataSource, Derived } from './derive'
import { shareStructure } from './structural-sharing'

/** The version and the listeners of a source. A subclass calls `notify` after each change. */
export abstract class BaseSource implements DataSource {
  version = 0
  readonly #listeners = new Set<() => void>()

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  protected notify(): void {
    this.version += 1
    for (const listener of [...this.#listeners]) listener()
  }
}

/** A source whose owner sets its value. Setting deeply equal plain data is not a change. */
export class MutableSource<T> extends BaseSource implements Derived<T> {
  #value: T

  constructor(value: T) {
    super()
    this.#value = value
  }

  readonly get = (): T => this.#value

  set(value: T): void {
    const shared = shareStructure(this.#value, value)
    if (shared === this.#value) return
    this.#value = shared
    this.notify()
  }
}
