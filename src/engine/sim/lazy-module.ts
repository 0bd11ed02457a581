import { assert } from '../std/assert'

/** Downloads a module, as `() => import('./feature')` does. */
export type ImportModule<T> = () => Promise<T>

const declared: LazyModule<unknown>[] = []

/**
 * A part of the engine that is downloaded on first use. Declare it at the top level of a file, as
 * `new LazyModule(() => import('./feature'))`. A process gets its exports from `env.load`.
 */
export class LazyModule<T> {
  /** Undefined until the host has imported the module. A run must not depend on that. */
  exports: T | undefined
  readonly #import: ImportModule<T>

  constructor(importModule: ImportModule<T>) {
    this.#import = importModule
    declared.push(this)
  }

  /** Returns the exports of a module that a process has preloaded, or that the host has loaded. */
  require(): T {
    assert(this.exports, 'a lazy module was used before it was loaded')
    return this.exports
  }

  /** Imports the module. Only a host calls this, between events. */
  import(): Promise<void> {
    return this.#import().then((exports) => {
      this.exports = exports
    })
  }
}

/** The modules that have been declared so far. The list grows as more files are imported. */
export const lazyModules: readonly LazyModule<unknown>[] = declared
