import { assert } from '../std/assert'
import type { LazyModule } from './lazy-module'
import type { Clock } from './process'
import { Future } from './task'
import { type Micros, millis } from './time'

/** The virtual time that a module's first use takes. The clock stops while the host imports it. */
const loadDuration = millis(10)
/**
 * The virtual time after which a preloaded module is available: a link's default latency, so that a
 * client can preload for its server.
 */
const preloadDuration: Micros = 500

/** Gives lazy modules to processes, so that the time of their download never affects a run (K30). */
export class ModuleLoader {
  /** Set by the host: imports a module, and then calls `done`. */
  onMissing: ((module: LazyModule<unknown>, done: () => void) => void) | undefined
  /** For each module that this run has loaded or preloaded, the time from which a use doesn't wait. */
  readonly #availableAt = new Map<LazyModule<unknown>, Micros>()
  readonly #now: () => Micros
  #pendingImports = 0

  constructor(now: () => Micros) {
    this.#now = now
  }

  /** Whether the clock has to wait for the host. */
  get isWaiting(): boolean {
    return this.#pendingImports > 0
  }

  /** Imports a module ahead of its use, without an event (K30). */
  preload(module: LazyModule<unknown>): void {
    if (this.#availableAt.has(module)) return
    this.#availableAt.set(module, this.#now() + preloadDuration)
    this.import(module)
  }

  /** Makes modules available at once. The host must have imported them before this input (K30). */
  provide(...modules: readonly LazyModule<unknown>[]): void {
    for (const module of modules) {
      module.require()
      this.#availableAt.set(module, this.#now())
    }
  }

  /** Loads a module for the process that owns `clock`. */
  load<T>(module: LazyModule<T>, clock: Clock): Future<T> {
    const imported = this.import(module)
    const availableAt = this.#availableAt.get(module)
    if (availableAt !== undefined && availableAt <= this.#now()) return imported
    const loaded = new Future<T>()
    const finish = () => {
      assert(module.exports, 'the clock advanced while a module was being imported')
      this.#availableAt.set(module, this.#now())
      loaded.resolve(module.exports)
    }
    clock.after(loadDuration, finish, 'module.load')
    return loaded
  }

  /** Resolves as soon as the host has the module. Only the read-only loop may wait for that. */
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
