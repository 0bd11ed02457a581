import { assert } from '../std/assert'
import type { LazyModule } from './lazy-module'
import type { Clock } from './process'
import { Future } from './task'
import { millis } from './time'

/**
 * The virtual time that a module's first use takes. The clock stops while the host imports it, except
 * for the microsecond that each input takes, so this leaves room for 10,000 inputs.
 */
const loadDuration = millis(10)

/** Gives lazy modules to processes, so that the time of their download never affects a run (K30). */
export class ModuleLoader {
  /** Set by the host: imports a module, and then calls `done`. */
  onMissing: ((module: LazyModule<unknown>, done: () => void) => void) | undefined
  /** The modules that this run has used. */
  readonly #used = new Set<LazyModule<unknown>>()
  #pendingImports = 0

  /** Whether the clock has to wait for the host. */
  get isWaiting(): boolean {
    return this.#pendingImports > 0
  }

  /** Loads a module for the process that owns `clock`. */
  load<T>(module: LazyModule<T>, clock: Clock): Future<T> {
    const imported = this.import(module)
    if (this.#used.has(module)) return imported
    const loaded = new Future<T>()
    const finish = () => {
      assert(module.exports, 'the clock advanced while a module was being imported')
      this.#used.add(module)
      loaded.resolve(module.exports)
    }
    clock.after(loadDuration, finish, 'module.load')
    return loaded
  }

  /** Resolves as soon as the host has the module. Only the mirror may wait for that. */
  import<T>(module: LazyModule<T>): Future<T> {
    const imported = new Future<T>()
    if (module.exports) {
      imported.resolve(module.exports)
      return imported
    }
    assert(this.onMissing, 'a simulation without a host needs testing/fixtures/all-modules.ts')
    this.#pendingImports++
    this.onMissing(module, () => {
      this.#pendingImports--
      imported.resolve(module.exports as T)
    })
    return imported
  }
}
