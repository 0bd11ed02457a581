import type { Event } from '#engine/api/generated/core-v1'
import { type Caption, isNews } from '#engine/lab/explanations/caption'
import type { LabState } from '#engine/lab/state'
import { BaseSource } from '../../session/sources/mutable-source'
import type { Spoilers } from '../../session/teaching/spoilers'
import { itemOfEvent } from './event-item'
import { type ActivityItem, itemOfCaption } from './item'
import { OrderedItems } from './ordered-items'
import { shownCaptions } from './shown-captions'
import { isCounterpart } from './stored-captions'

const EVENTS_MAX = 2000

type Listener = (newItems: readonly ActivityItem[]) => void

/** The chronological log of one cluster: the engine's captions, and the API's Events. */
export class ActivityLog extends BaseSource {
  /** When the latest caption that is news arrived, as `performance.now()`. */
  newsAtMs = Number.NEGATIVE_INFINITY
  readonly #events = new OrderedItems(EVENTS_MAX)
  readonly #newItemListeners = new Set<Listener>()
  #spoilers: Spoilers
  #itemByCaption = new Map<Caption, ActivityItem>()
  /** The stored captions that have no counterpart among the engine's. */
  #stored: readonly ActivityItem[] = []
  #captions: readonly ActivityItem[] = []
  #all: readonly ActivityItem[] | undefined
  /** The id of the newest caption so far. Undefined until a replayed run's captions have arrived. */
  #lastId: number | undefined

  /** If `isResumed`, the first captions are those of the replay, and don't count as new. */
  constructor(spoilers: Spoilers, isResumed = false) {
    super()
    this.#spoilers = spoilers
    this.#lastId = isResumed ? undefined : 0
  }

  /** Returns all Events and captions, oldest first. */
  readonly all = (): readonly ActivityItem[] => {
    this.#all ??= mergeByTime(this.#events.all(), this.#captions)
    return this.#all
  }

  /** Returns the captions that the page may show, oldest first. */
  readonly captions = (): readonly ActivityItem[] => this.#captions

  /** Calls the listener with every new caption. Returns a function that unsubscribes. */
  subscribeNewItems(listener: Listener): () => void {
    this.#newItemListeners.add(listener)
    return () => this.#newItemListeners.delete(listener)
  }

  setCaptions(captions: readonly Caption[]): void {
    const known = this.#itemByCaption
    this.#itemByCaption = new Map(
      captions.map((caption) => [caption, known.get(caption) ?? itemOfCaption(caption)]),
    )
    const lastId = this.#lastId ?? Number.POSITIVE_INFINITY
    const items = [...this.#itemByCaption.values()]
    const arrived = items.filter(({ order }) => order > lastId)
    const newItems = shownCaptions(arrived, this.#spoilers)
    this.#lastId = Math.max(this.#lastId ?? 0, captions.at(-1)?.id ?? 0)
    if (newItems.some(isNews)) this.newsAtMs = performance.now()
    this.restore(this.#stored)
    if (newItems.length > 0) for (const listener of [...this.#newItemListeners]) listener(newItems)
  }

  /** Adds the captions that an earlier version stored, unless the engine has regenerated them. */
  restore(stored: readonly ActivityItem[]): void {
    const items = [...this.#itemByCaption.values()]
    this.#stored = stored.filter((old) => !items.some((item) => isCounterpart(old, item)))
    this.#selectCaptions()
  }

  setSpoilers(spoilers: Spoilers): void {
    this.#spoilers = spoilers
    this.#selectCaptions()
  }

  #selectCaptions(): void {
    const items = [...this.#stored, ...this.#itemByCaption.values()].sort((a, b) => a.time - b.time)
    this.#captions = shownCaptions(items, this.#spoilers)
    this.#invalidate()
  }

  addEvents(events: readonly Event[], lab: Pick<LabState, 'time' | 'epochMs'>): void {
    for (const event of events) this.#events.put(itemOfEvent(event, lab))
    this.#invalidate()
  }

  #invalidate(): void {
    this.#all = undefined
    this.notify()
  }
}

/**
 * Merges Events and captions by time. At equal times user actions come first, then Events, then the
 * captions that summarize them.
 */
function mergeByTime(
  events: readonly ActivityItem[],
  captions: readonly ActivityItem[],
): readonly ActivityItem[] {
  const all: ActivityItem[] = []
  let index = 0
  for (const event of events) {
    for (; index < captions.length; index += 1) {
      const { time, source } = captions[index]!
      if (time > event.time || (time === event.time && source !== 'you')) break
      all.push(captions[index]!)
    }
    all.push(event)
  }
  return [...all, ...captions.slice(index)]
}
