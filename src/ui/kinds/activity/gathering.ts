import { counted, listed } from '../../base/words'

export interface Gathered {
  readonly topic: string
  readonly names: readonly string[]
}

/**
 * Groups the subjects that have the same event at nearly the same time, so that one caption covers
 * them all.
 */
export class Gathering {
  readonly #open = new Map<string, Gathered & { readonly time: number }>()
  readonly #within: number

  /** `windowMicros` is the longest gap between two events of one group. */
  constructor(within = 20_000_000) {
    this.#within = within
  }

  /**
   * Adds `name` to the open group for `key`, or starts a new group. Events that may share a caption
   * have the same `key`.
   */
  add(what: string, name: string, time: number): Gathered {
    const known = this.#open.get(what)
    const isSame = known !== undefined && time - known.time < this.#within
    const names = isSame ? [...known.names.filter((one) => one !== name), name].sort() : [name]
    const gathered = { topic: isSame ? known.topic : `${what} ${name} ${time}`, names, time }
    this.#open.set(what, gathered)
    return gathered
  }

  /** Closes every group that contains `name`, so that later events start a new group. */
  end(name: string): void {
    for (const [what, { names }] of this.#open) {
      if (names.includes(name)) this.#open.delete(what)
    }
  }
}

/**
 * Lists up to three names (`worker-1 and worker-2`), and otherwise returns a count (`5 machines`).
 */
export function namesOrCount(names: readonly string[], what: string): string {
  return names.length > 3 ? counted(names.length, what) : listed(names)
}
