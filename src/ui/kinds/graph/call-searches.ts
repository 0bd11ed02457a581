import type { KubeObject } from '#engine/api/object'
import { BaseSource } from '../../session/sources/mutable-source'
import { cachedSearch, type Search, searchCalls } from './calls'
import type { GraphIndex } from './object-index'

/** How long the finder may run in one task. */
const SLICE_MS = 50
const NO_CALLS: Search = { reads: [], calls: [] }

/**
 * Spreads the search for calls over several tasks, because a change to one Service repeats it for
 * every workload, which takes seconds in a large app. Notifies once the last search is done.
 */
export class CallSearches extends BaseSource {
  readonly #latest = new WeakMap<KubeObject, Search>()
  #pending: (readonly [KubeObject, GraphIndex])[] = []
  #timer: ReturnType<typeof setTimeout> | undefined

  /** Returns the search for one build of the graph. After its slice, it returns earlier results. */
  begin(): typeof searchCalls {
    this.#pending = []
    let spentMs = 0
    return (workload, index) => {
      if (spentMs >= SLICE_MS && !cachedSearch(workload, index)) {
        this.#pending.push([workload, index])
        this.#timer ??= setTimeout(() => this.#resume())
        return this.#latest.get(workload) ?? NO_CALLS
      }
      const startMs = performance.now()
      const search = this.#search(workload, index)
      spentMs += performance.now() - startMs
      return search
    }
  }

  #search(workload: KubeObject, index: GraphIndex): Search {
    const search = searchCalls(workload, index)
    this.#latest.set(workload, search)
    return search
  }

  #resume(): void {
    const endMs = performance.now() + SLICE_MS
    while (this.#pending.length > 0 && performance.now() < endMs)
      this.#search(...this.#pending.pop()!)
    this.#timer = this.#pending.length > 0 ? setTimeout(() => this.#resume()) : undefined
    if (this.#timer === undefined) this.notify()
  }
}
