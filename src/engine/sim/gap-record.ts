// Records the gaps that a run has reached. Like the cause record, nothing here influences a run (K32).
import type { Gap } from '../std/gap'
import type { ActionId } from './actions'
import type { Micros } from './time'

/** The number of different entries that the record keeps. It drops the least recently reached. */
export const gapEntriesMax = 2_000
/** A name or a notice may quote the user's text, such as a whole query. */
export const gapTextLengthMax = 500

export interface GapLocation {
  readonly machine: string
  /** The first pod whose container reached the gap, as `namespace/name`. Undefined outside pods. */
  readonly pod?: string | undefined
  /** That container's image. Pods of the same image share an entry. */
  readonly image?: string | undefined
}

export interface GapEntry extends Gap, GapLocation {
  /** The user's action that led there. Undefined if it follows from none. */
  readonly action: ActionId | undefined
  readonly count: number
  readonly firstAt: Micros
  /** The record's `reachedCount` when this gap was last reached. */
  readonly sequence: number
}

export interface GapSources {
  now(): Micros
  currentAction(): ActionId | undefined
}

export class GapRecord {
  /** How often any gap has been reached, with repeats. */
  reachedCount = 0
  /** How many entries were dropped because of `gapEntriesMax`. */
  droppedCount = 0
  readonly #sources: GapSources
  /** In the order of `sequence`. */
  readonly #entries = new Map<string, GapEntry>()

  constructor(sources: GapSources) {
    this.#sources = sources
  }

  /** Records a gap for the action of the running code, and returns its notice. */
  add(gap: Gap, place: GapLocation): string {
    const action = this.#sources.currentAction()
    const name = gap.name.slice(0, gapTextLengthMax)
    const key = `${action} ${gap.handling} ${gap.kind} ${place.image ?? place.machine} ${name}`
    const earlier = this.#entries.get(key) ?? {
      ...gap,
      ...place,
      name,
      notice: gap.notice.slice(0, gapTextLengthMax).trim(),
      action,
      count: 0,
      firstAt: this.#sources.now(),
    }
    this.#entries.delete(key)
    this.#entries.set(key, { ...earlier, count: earlier.count + 1, sequence: ++this.reachedCount })
    if (this.#entries.size > gapEntriesMax) {
      const [oldest = ''] = this.#entries.keys()
      this.#entries.delete(oldest)
      this.droppedCount++
    }
    return gap.notice
  }

  /** Returns the entries that were reached after `reachedCount` had this value, oldest first. */
  since(reachedCount = 0): GapEntry[] {
    return [...this.#entries.values()]
      .filter(({ sequence }) => sequence > reachedCount)
      .sort((a, b) => a.firstAt - b.firstAt)
  }
}
