import type { Source } from '../../session/derive'

type Kinds = typeof import('../built-in-kinds')

/**
 * Lazily loads the built-in kinds, to keep their strings out of the page's first bundle. `get`
 * returns undefined until they arrive, which is long before a cluster has objects.
 */
class LazyKinds implements Source {
  version = 0
  #kinds: Kinds | undefined
  #isRequested = false
  readonly #listeners = new Set<() => void>()

  readonly get = (): Kinds | undefined => {
    if (!this.#isRequested) void this.#load()
    return this.#kinds
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  async #load(): Promise<void> {
    this.#isRequested = true
    this.#kinds = await import('../built-in-kinds').catch(() => undefined)
    this.#isRequested = this.#kinds !== undefined
    this.version += 1
    for (const listener of [...this.#listeners]) listener()
  }
}

export const lazyKinds = new LazyKinds()
