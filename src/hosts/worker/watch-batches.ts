import { type KubeObject, keyOf } from '#engine/api/object'
import type { WatchEvent } from '#engine/client/request'
import type { WatchBatch } from './protocol'

export interface BatchOptions {
  /** True to only collect the events, so that the page receives every version of an object. */
  readonly keepsEveryEvent?: boolean
}

/**
 * Coalesces the events of many watches, so that the page receives each changed object once per
 * flush. An object that was added and deleted between two flushes is still reported as deleted. An
 * object recreated under the same name is a different object, reported after the first one's
 * deletion.
 */
export class WatchBatches {
  readonly #pending = new Map<number, Map<string | WatchEvent, WatchEvent>>()
  readonly #options: BatchOptions

  constructor(options: BatchOptions = {}) {
    this.#options = options
  }

  get empty(): boolean {
    return this.#pending.size === 0
  }

  add(id: number, event: WatchEvent): void {
    let watch = this.#pending.get(id)
    if (!watch) {
      watch = new Map()
      this.#pending.set(id, watch)
    }
    const key = this.#options.keepsEveryEvent ? event : identityOf(event)
    const before = watch.get(key)
    // Reinsert the key to keep events in order, because a client resumes from the last
    // resourceVersion.
    watch.delete(key)
    const added = before?.type === 'ADDED' && event.type === 'MODIFIED'
    watch.set(key, added ? { type: 'ADDED', object: event.object } : event)
  }

  /** Removes and returns the unsent events of one watch. Undefined if there are none. */
  take(id: number): WatchBatch | undefined {
    const watch = this.#pending.get(id)
    this.#pending.delete(id)
    return watch && { id, events: [...watch.values()] }
  }

  flush(): WatchBatch[] {
    const batches = [...this.#pending].map(([id, watch]) => ({ id, events: [...watch.values()] }))
    this.#pending.clear()
    return batches
  }
}

/**
 * The key by which events are coalesced: the uid, or the name for computed kinds that have no uid.
 */
function identityOf({ type, object }: WatchEvent): string {
  if (type === 'BOOKMARK' || type === 'ERROR') return ` ${type}`
  const { metadata } = object as KubeObject
  return metadata.uid ?? keyOf(object as KubeObject)
}
