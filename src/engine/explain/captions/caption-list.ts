import { type Caption, isNews } from '../../lab/explanations/caption'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { ActionId } from '../../sim/actions'
import { type Micros, seconds } from '../../sim/time'

/** The number of captions that a run keeps. Older captions are dropped. */
export const captionsMax = 1000

/** Steps less than this far apart can share a caption, even if another caption was added between them. */
const simultaneous: Micros = seconds(1)

export type CaptionUpdate = Partial<Omit<Caption, 'id' | 'time' | 'step'>>

/** The latest captions of a run, in the order of their steps. None is moved, so a cause stays before its effects. */
export class CaptionList {
  /** Increases with every change of the list. */
  version = 0
  /** The number of captions so far for which `isNews` holds. */
  newsCount = 0
  readonly #byId = new Map<number, Caption>()
  #lastId = 0
  #lastVisibleId = 0
  #lastInputId = 0

  /** Returns the captions, oldest first. An unchanged caption keeps its identity. */
  all(): readonly Caption[] {
    return [...this.#byId.values()]
  }

  /** Appends a caption, and returns its id. */
  add(caption: Omit<Caption, 'id'>): number {
    const id = ++this.#lastId
    this.#byId.set(id, { ...caption, id })
    if (this.#byId.size > captionsMax) this.#byId.delete(this.#byId.keys().next().value as number)
    if (!isSystemNamespace(caption.namespace)) this.#lastVisibleId = id
    if (caption.isInput) this.#lastInputId = id
    if (isNews(caption)) this.newsCount++
    this.version++
    return id
  }

  /** Changes a caption in place. Does nothing if the caption has been dropped. */
  revise(id: number | undefined, revision: CaptionUpdate): void {
    const before = this.#byId.get(id ?? 0)
    if (!before) return
    const after = { ...before, ...revision }
    if (hasSameWords(before, after)) return
    this.#byId.set(before.id, after)
    this.version++
  }

  remove(id: number | undefined): void {
    if (this.#byId.delete(id ?? 0)) this.version++
  }

  /** Whether a happening at `now` can join a caption without appearing before its own cause. */
  canExtend(id: number, now: Micros, action?: ActionId): boolean {
    const caption = this.#byId.get(id)
    if (!caption || this.#lastInputId > id) return false
    if (caption.actionId && caption.actionId !== action) return false
    return id >= this.#lastVisibleId || now - caption.time < simultaneous
  }
}

function hasSameWords(a: Caption, b: Caption): boolean {
  return (
    a.text === b.text &&
    a.progress === b.progress &&
    a.ahead?.text === b.ahead?.text &&
    a.ahead?.endMicros === b.ahead?.endMicros
  )
}
