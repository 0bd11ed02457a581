import { formatCount, formatList } from '../../base/words'

export interface CaptionGroup {
  readonly topic: string
  readonly names: readonly string[]
}

/**
 * Groups the subjects that have the same event at nearly the same time, so that one caption covers
 * them all.
 */
export class CaptionGrouper {
  readonly #open = new Map<string, CaptionGroup & { readonly time: number }>()
  readonly #windowMicros: number

  /** Events less than `windowMicros` apart can share one caption. */
  constructor(windowMicros = 20_000_000) {
    this.#windowMicros = windowMicros
  }

  /**
   * Adds the object `name` to a group of recent events that share a caption, or starts a new group.
   * Only events with the same `key` are grouped.
   */
  add(key: string, name: string, time: number): CaptionGroup {
    const existing = this.#open.get(key)
    const isSame = existing !== undefined && time - existing.time < this.#windowMicros
    const names = isSame ? [...existing.names.filter((item) => item !== name), name].sort() : [name]
    const group = { topic: isSame ? existing.topic : `${key} ${name} ${time}`, names, time }
    this.#open.set(key, group)
    return group
  }

  /** Closes every group that contains `name`, so that later events start a new group. */
  close(name: string): void {
    for (const [key, { names }] of this.#open) {
      if (names.includes(name)) this.#open.delete(key)
    }
  }
}

/**
 * Lists up to three names (`worker-1 and worker-2`), and otherwise returns a count (`5 machines`).
 */
export function namesOrCount(names: readonly string[], noun: string): string {
  return names.length > 3 ? formatCount(names.length, noun) : formatList(names)
}
