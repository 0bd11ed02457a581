import type { ActivityItem } from './item'

/** Orders activity items by time, then by arrival. */
function compareItems(a: ActivityItem, b: ActivityItem): number {
  if (a.id === b.id) return 0
  return a.time - b.time || a.order - b.order || (a.id < b.id ? -1 : 1)
}

/**
 * A bounded, sorted list of activity items, updated incrementally. When it is full, the oldest item
 * is evicted.
 */
export class OrderedItems {
  readonly #byId = new Map<string, ActivityItem>()
  readonly #capacity: number
  #items: ActivityItem[] = []
  #snapshot: readonly ActivityItem[] | undefined

  constructor(capacity: number) {
    this.#capacity = capacity
  }

  /** Returns the items, oldest first. The array keeps its identity until the list changes. */
  all(): readonly ActivityItem[] {
    this.#snapshot ??= [...this.#items]
    return this.#snapshot
  }

  put(item: ActivityItem): void {
    this.remove(item.id)
    this.#snapshot = undefined
    this.#byId.set(item.id, item)
    this.#items.splice(this.#indexOf(item), 0, item)
    if (this.#items.length > this.#capacity) this.remove(this.#items[0]!.id)
  }

  remove(id: string): void {
    const before = this.#byId.get(id)
    if (!before) return
    this.#items.splice(this.#indexOf(before), 1)
    this.#byId.delete(id)
    this.#snapshot = undefined
  }

  /** Binary search: returns the item's index, or its insertion point. */
  #indexOf(item: ActivityItem): number {
    const items = this.#items
    let low = 0
    let high = items.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (compareItems(items[middle]!, item) < 0) low = middle + 1
      else high = middle
    }
    return low
  }
}
