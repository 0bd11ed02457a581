import { formatMicroTime } from '../api/machinery/time'
import { SERIES_EVENTS } from '../api/resources'
import type { ProcessEnv } from '../sim/process'
import { type Task, wait } from '../sim/task'
import { type Micros, minutes, seconds } from '../sim/time'
import type { ApiClient } from './api-client'
import { type EventSubject, type EventType, eventName } from './event-recorder'
import { isNotFound } from './result'

export interface Told {
  readonly regarding: EventSubject
  /** A second object that is involved in the event. */
  readonly related?: EventSubject
  readonly type: EventType
  readonly reason: string
  /** The action that the controller took or attempted, such as `Scheduling`. */
  readonly action: string
  readonly note: string
}

interface Entry {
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
const refreshEvery = 5
const triesMax = 12
const retryDelay: Micros = seconds(10)

/**
 * Writes events.k8s.io Events: client-go's `events.EventRecorder`. Repeats of an event for the same
 * version of an object form a series, which is counted in memory and written periodically.
 */
export class SeriesRecorder {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #controller: string
  readonly #entries = new Map<string, Entry>()
  #ticks = 0

  constructor(env: ProcessEnv, client: ApiClient, controller: string) {
    this.#env = env
    this.#client = client
    this.#controller = controller
  }

  event(told: Told): void {
    const { regarding, related, type, reason, action, note } = told
    const { namespace = 'default', name, uid, resourceVersion } = regarding.metadata
    const last = this.#env.clock.wall()
    const parts = [type, action, reason, uid ?? `${namespace}/${name}`, resourceVersion]
    const key = [...parts, related?.metadata.uid].join(' ')
    const known = this.#entries.get(key)
    if (known) {
      known.count++
      known.last = last
      if (known.count === 2) this.#env.spawn(this.#write(known))
      return
    }
    const event = {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { namespace, name: eventName(this.#env, regarding, last) },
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
    if (this.#entries.size === 0) this.#wakeLater()
    this.#entries.set(key, entry)
    this.#env.spawn(this.#write(entry))
  }

  #wakeLater(): void {
    this.#env.clock.after(seriesEndsAfter, () => this.#tidy(), 'events.series')
  }

  /**
   * Removes the entries that have been idle for `seriesEndsAfter`, and writes the counts of series
   * that have ended or are due for a refresh.
   */
  #tidy(): void {
    const now = this.#env.clock.wall()
    const isRefresh = ++this.#ticks % refreshEvery === 0
    for (const [key, entry] of this.#entries) {
      const isOver = now - entry.last >= seriesEndsAfter
      if (entry.count > 2 && (isOver || isRefresh)) this.#env.spawn(this.#write(entry))
      if (isOver) this.#entries.delete(key)
    }
    if (this.#entries.size > 0) this.#wakeLater()
  }

  *#write(entry: Entry): Task<void> {
    for (let tries = 1; tries <= triesMax; tries++) {
      const written = yield* this.#send(entry)
      // Retry only if there was no response: any response from the API server is final.
      if (written.ok || written.error.code !== 0) return
      const delay = tries === 1 ? this.#env.random.below(retryDelay) : retryDelay
      yield* wait(this.#env.clock.sleep(delay, 'events.retry'))
    }
  }

  *#send({ event, count, last }: Entry) {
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
