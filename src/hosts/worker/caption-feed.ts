import type { Narration } from '#engine/explain/captions/narration'
import type { Caption } from '#engine/lab/explanations/caption'
import type { HistoryRequest } from '#engine/lab/inspections/history'
import type { Inspection } from '#engine/lab/inspections/inspection'
import type { LabState } from '#engine/lab/state'
import type { Micros } from '#engine/sim/time'

type Listener = (captions: readonly Caption[]) => void

/** Publishes a run's captions. They are written only once a client has asked for them. */
export class CaptionFeed {
  readonly #createNarration: () => Narration | undefined
  readonly #listeners = new Set<Listener>()
  #narration: Narration | undefined
  #published: readonly Caption[] | undefined
  #publishedVersion = 0
  #publishedAtMs = 0

  /** `createNarration` returns undefined until the lazily loaded part of the engine has arrived. */
  constructor(createNarration: () => Narration | undefined) {
    this.#createNarration = createNarration
  }

  get isWritten(): boolean {
    return this.#narration !== undefined
  }

  get bottlenecks(): LabState['bottlenecks'] {
    return this.#narration?.bottlenecks.current
  }

  subscribe(listener: Listener): () => void {
    this.#listeners.add(listener)
    this.startIfObserved()
    if (this.#published) listener(this.#published)
    return () => this.#listeners.delete(listener)
  }

  startIfObserved(): void {
    if (this.#listeners.size > 0) this.#narration ??= this.#createNarration()
  }

  /** Returns the number of captions up to `now` that are news. Starts to write captions if necessary. */
  countNews(now: Micros): number {
    this.#narration ??= this.#createNarration()
    this.#narration?.update(now)
    return this.#narration?.captions.newsCount ?? 0
  }

  /** Returns the captions up to `now`, even during a replay. */
  all(now: Micros): readonly Caption[] {
    this.#narration?.update(now)
    return this.#narration?.captions.all() ?? []
  }

  /** Undefined unless captions are being written. */
  inspect(request: HistoryRequest, now: Micros): Inspection | undefined {
    return this.#narration?.inspect(request, now)
  }

  /** Publishes the captions up to `now` if they have changed, and `intervalMs` has passed. */
  publish(now: Micros, intervalMs: number): void {
    const narration = this.#narration
    if (!narration) return
    narration.update(now)
    const { version } = narration.captions
    if (version === this.#publishedVersion) return
    if (performance.now() - this.#publishedAtMs < intervalMs) return
    this.#publishedVersion = version
    this.#publishedAtMs = performance.now()
    this.#published = narration.captions.all()
    for (const listener of this.#listeners) listener(this.#published)
  }
}
