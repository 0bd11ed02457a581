import { BaseSource } from '../../session/sources/mutable-source'

type Kinds = typeof import('../built-in-kinds')

/**
 * Lazily loads the built-in kinds, to keep their strings out of the page's first bundle. `get`
 * returns undefined until they arrive, which is long before a cluster has objects.
 */
class LazyKinds extends BaseSource {
  #kinds: Kinds | undefined
  #isRequested = false

  readonly get = (): Kinds | undefined => {
    if (!this.#isRequested) void this.#load()
    return this.#kinds
  }

  async #load(): Promise<void> {
    this.#isRequested = true
    this.#kinds = await import('../built-in-kinds')
    this.notify()
  }
}

export const lazyKinds = new LazyKinds()
