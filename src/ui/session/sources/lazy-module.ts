import { BaseSource } from './mutable-source'

/** A module as a source. The first `get` starts to load it, and it is undefined until it arrives. */
export class LazySource<T> extends BaseSource {
  readonly #load: () => Promise<T>
  #module: T | undefined
  #loading: Promise<void> | undefined

  constructor(load: () => Promise<T>) {
    super()
    this.#load = load
  }

  readonly get = (): T | undefined => {
    this.#loading ??= this.#load().then((module) => {
      this.#module = module
      this.notify()
    })
    return this.#module
  }
}
