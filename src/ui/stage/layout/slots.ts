/**
 * Assigns stable slot numbers to keys. A key keeps its slot until it is released, so that no cell
 * moves when a neighbor is removed. A new key gets the lowest free slot.
 */
export class Slots {
  readonly #slots = new Map<string, number>()
  readonly #taken = new Set<number>()
  #lowest = 0

  get size(): number {
    return this.#slots.size
  }

  get(key: string): number | undefined {
    return this.#slots.get(key)
  }

  take(key: string): number {
    const held = this.#slots.get(key)
    if (held !== undefined) return held
    while (this.#taken.has(this.#lowest)) this.#lowest += 1
    const slot = this.#lowest
    this.#slots.set(key, slot)
    this.#taken.add(slot)
    return slot
  }

  release(key: string): void {
    const slot = this.#slots.get(key)
    if (slot === undefined) return
    this.#slots.delete(key)
    this.#taken.delete(slot)
    this.#lowest = Math.min(this.#lowest, slot)
  }

  /**
   * Updates the slot assignment to exactly `keys`: other keys lose their slots, and new keys get
   * free slots.
   */
  sync(keys: Iterable<string>): void {
    const present = new Set(keys)
    for (const key of [...this.#slots.keys()]) if (!present.has(key)) this.release(key)
    for (const key of present) this.take(key)
  }

  /**
   * Compacts the slot assignment: moves keys with slots at or above `limit` into free slots below
   * it, until none are free.
   */
  compact(limit: number): void {
    const beyond = [...this.#slots].filter(([, slot]) => slot >= limit).sort((a, b) => a[1] - b[1])
    for (const [key] of beyond) {
      while (this.#taken.has(this.#lowest)) this.#lowest += 1
      if (this.#lowest >= limit) return
      this.release(key)
      this.take(key)
    }
  }
}
