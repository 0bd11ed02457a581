import { formatMicroTime } from '../api/machinery/time'
import { SERIES_EVENTS } from '../api/resources'
import type { ProcessEnv } from '../sim/process'
import { type Task, wait } from '../sim/task'
import { type Micros, minutes, seconds } from '../sim/time'
import type { ApiClient } from './api-client'
import { EventNames } from './event-names'
import type { EventSubject, EventType } from './event-recorder'
import { isNotFound } from './result'

export interface SeriesEventInput {
  readonly regarding: EventSubject
  /** The Event's optional secondary object (`related` in events.k8s.io/v1). */
  readonly related?: EventSubject
  readonly type: EventType
  readonly reason: string
  /** The action that the controller took or attempted, such as `Scheduling`. */
  readonly action: string
  readonly note: string
}

interface SeriesEntry {
  readonly event: { readonly metadata: { readonly name: string; readonly namespace: string } }
  /** How many times the event has occurred. */
  count: number
  /** The wall-clock time of the event's last occurrence. */
  last: Micros
}

/**
 * The timing of client-go's events.k8s.io broadcaster. A series ends after six idle minutes, and is
 * refreshed on every fifth sweep.
 */
const seriesEndsAfter: Micros = minutes(6)
const sweepsPerRefresh = 5
const attemptsMax = 12
const retryDelay: Micros = seconds(10)

/**
 * Writes events.k8s.io Events: client-go's `events.EventRecorder`. Repeats of an event for the same
 * version of an object form a series, which is counted in memory and written periodically.
 */
export class SeriesRecorder {
  readonly #env: ProcessEnv
  readonly #names: EventNames
  readonly #client: ApiClient
  readonly #controller: string
  readonly #entries = new Map<string, SeriesEntry>()
  #sweeps = 0

  constructor(env: ProcessEnv, client: ApiClient, controller: string) {
    this.#env = env
    this.#names = new EventNames(env.random)
    this.#client = client
    this.#controller = controller
  }

  event(input: SeriesEventInput): void {
    const { regarding, related, type, reason, action, note } = input
    const { namespace = 'default', name, uid, resourceVersion } = regarding.metadata
    const last = this.#env.clock.wall()
    const parts = [type, action, reason, uid ?? `${namespace}/${name}`, resourceVersion]
    const key = [...parts, related?.metadata.uid].join(' ')
    const existing = this.#entries.get(key)
    if (existing) {
      existing.count++
      existing.last = last
      if (existing.count === 2) this.#env.spawn(this.#write(existing))
      return
    }
    const event = {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { namespace, name: this.#names.next(regarding.metadata.name, last) },
      eventTime: formatMicroTime(last),
      reportingController: this.#controller,
      reportingInstance: `${this.#controller}-${this.#env.self.machine}`,
      action,
      reason,
      regarding: referenceTo(regarding),
      related: related && referenceTo(related),
      note,
      type,
    }
    const entry = { event, count: 1, last }
    if (this.#entries.size === 0) this.#scheduleSweep()
    this.#entries.set(key, entry)
    this.#env.spawn(this.#write(entry))
  }

  #scheduleSweep(): void {
    this.#env.clock.after(seriesEndsAfter, () => this.#sweep(), 'events.series')
  }

  /**
   * Forgets the event series that have been idle for `seriesEndsAfter`, and writes the counts of
   * those that have ended or are due for a refresh.
   */
  #sweep(): void {
    const now = this.#env.clock.wall()
    const isRefresh = ++this.#sweeps % sweepsPerRefresh === 0
    for (const [key, entry] of this.#entries) {
      const hasEnded = now - entry.last >= seriesEndsAfter
      if (entry.count > 2 && (hasEnded || isRefresh)) this.#env.spawn(this.#write(entry))
      if (hasEnded) this.#entries.delete(key)
    }
    if (this.#entries.size > 0) this.#scheduleSweep()
  }

  *#write(entry: SeriesEntry): Task<void> {
    for (let attempt = 1; attempt <= attemptsMax; attempt++) {
      const written = yield* this.#send(entry)
      // Retry only if there was no response: any response from the API server is final.
      if (written.ok || written.error.code !== 0) return
      const delay = attempt === 1 ? this.#env.random.below(retryDelay) : retryDelay
      yield* wait(this.#env.clock.sleep(delay, 'events.retry'))
    }
  }

  *#send({ event, count, last }: SeriesEntry) {
    if (count === 1) return yield* this.#client.create(SERIES_EVENTS, event)
    const series = { count, lastObservedTime: formatMicroTime(last) }
    const { metadata } = event
    const patched = yield* this.#client.patch(SERIES_EVENTS, metadata, 'strategic-merge', {
      series,
    })
    if (patched.ok || !isNotFound(patched.error)) return patched
    return yield* this.#client.create(SERIES_EVENTS, { ...event, series })
  }
}

function referenceTo({ apiVersion, kind, metadata }: EventSubject): object {
  const { namespace, name, uid, resourceVersion } = metadata
  return { kind, namespace, name, uid, apiVersion, resourceVersion }
}
