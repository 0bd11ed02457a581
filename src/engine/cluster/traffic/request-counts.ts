import { recentSeconds } from '../../lab/state'
import { otherCallers, type RequestCount, type RequestResult } from '../../lab/traffic/requests'
import { type Micros, millis, minutes, seconds } from '../../sim/time'

/** The counts change only at multiples of this time. */
const tick: Micros = millis(250)
const retention: Micros = minutes(1)
/** The window of a stream's rates. It is short, so that they follow a change quickly. */
const streamWindow: Micros = seconds(5)
/** Above this many entries, new ones have no pod and no entry machine. Above twice, no caller. */
export const detailedEntriesMax = 1_000

/** A period in which a traffic stream sends at one rate. */
export interface StreamPeriod {
  readonly name: string
  readonly perSecond: number
  /** The time of the first request. */
  readonly since: Micros
  /** Undefined while the stream sends at this rate. */
  until?: Micros
}

export const sendInterval = (perSecond: number): Micros => Math.round(seconds(1) / perSecond)

export interface RequestSample {
  readonly endedAt: Micros
  /** When the first leg of the request was sent. */
  readonly sentAt: Micros
  /** Undefined unless a stream sent the first leg. */
  readonly period?: StreamPeriod | undefined
}

interface Entry {
  readonly result: RequestResult
  /** The legs of the last `recentSeconds`, oldest first. */
  readonly samples: RequestSample[]
  total: number
  lastAt: Micros
  /** The entry as it was last returned. */
  count?: RequestCount
}

/**
 * Counts legs by route and outcome. The counts depend only on the legs and the time, and not on
 * when they were read before. There are no timers: each call first catches up with the clock.
 */
export class RequestCounts {
  readonly #entries = new Map<string, Entry>()
  /** The legs that ended in the current tick. They are counted when the tick is over. */
  readonly #pending = new Map<object, readonly [RequestResult, RequestSample]>()
  #tickStart: Micros = 0
  #list: readonly RequestCount[] = []
  #listedAt: Micros = 0

  /** `id` identifies the leg for `remove`. */
  add(id: object, result: RequestResult, sample: RequestSample): void {
    this.#advance(sample.endedAt)
    this.#pending.set(id, [result, sample])
  }

  /** Removes a leg that was added at this instant. */
  remove(id: object): void {
    this.#pending.delete(id)
  }

  /** Returns the counts, or undefined if there are none. Unchanged ones keep their identity. */
  list(now: Micros): readonly RequestCount[] | undefined {
    this.#advance(now)
    if (this.#listedAt !== this.#tickStart) {
      this.#listedAt = this.#tickStart
      const old = this.#list
      const list = [...this.#entries.values()].map((entry) => countOf(entry, this.#tickStart))
      if (list.length !== old.length || list.some((count, i) => count !== old[i])) this.#list = list
    }
    return this.#list.length > 0 ? this.#list : undefined
  }

  #advance(now: Micros): void {
    const tickStart = now - (now % tick)
    if (tickStart === this.#tickStart) return
    this.#tickStart = tickStart
    for (const [result, sample] of this.#pending.values()) {
      const entry = this.#entryFor(result)
      entry.samples.push(sample)
      entry.total++
      entry.lastAt = sample.endedAt
    }
    this.#pending.clear()
    const recentStart = tickStart - seconds(recentSeconds)
    for (const [key, { samples, lastAt }] of this.#entries) {
      if (lastAt < tickStart - retention) this.#entries.delete(key)
      const firstRecent = samples.findIndex(({ endedAt }) => endedAt >= recentStart)
      samples.splice(0, firstRecent < 0 ? samples.length : firstRecent)
    }
  }

  /** Finds or creates a result's entry. In a full table, that is an entry with a shorter route. */
  #entryFor(result: RequestResult): Entry {
    const existing = this.#entries.get(keyOf(result))
    if (existing) return existing
    const { size } = this.#entries
    const { pod, entry: machine, ...route } = result.route
    if (size >= detailedEntriesMax && (pod || machine)) return this.#entryFor({ ...result, route })
    if (size >= 2 * detailedEntriesMax && route.caller.startsWith('pod/')) {
      return this.#entryFor({ ...result, route: { ...route, caller: otherCallers } })
    }
    const entry = { result, samples: [], total: 0, lastAt: 0 }
    this.#entries.set(keyOf(result), entry)
    return entry
  }
}

function keyOf({ route, outcome, direction, policies, slowMachine }: RequestResult): string {
  const { caller, stream, balancer, entry, gate, service, host, pod } = route
  return [
    caller,
    stream,
    balancer,
    entry,
    gate,
    service,
    host,
    pod,
    outcome,
    direction,
    policies,
    slowMachine,
  ].join()
}

function countOf(entry: Entry, now: Micros): RequestCount {
  const { result, samples, total, lastAt, count } = entry
  const recent = samples.length
  const perSecond = rateOf(samples, now)
  if (count?.total === total && count.recent === recent && count.perSecond === perSecond) {
    return count
  }
  entry.count = { ...result, recent, perSecond, total, lastAt }
  return entry.count
}

/**
 * Returns the legs per second. A stream contributes its rate, times the legs per request that it
 * sent in the window, which is exact from its first request on. Other legs are averaged.
 */
function rateOf(samples: readonly RequestSample[], now: Micros): number {
  // The requests of the last tick may still be in flight.
  const end = now - tick
  const start = end - streamWindow
  const legCounts = new Map<StreamPeriod, number>()
  let otherCount = 0
  for (const { period, sentAt, endedAt } of samples) {
    // Whole ticks of latency only, so that jitter moves no leg across the window's edge.
    const at = endedAt - ((endedAt - sentAt) % tick)
    if (!period) otherCount++
    else if (at >= start && at < end) legCounts.set(period, (legCounts.get(period) ?? 0) + 1)
  }
  let rate = otherCount / recentSeconds
  for (const [{ since, until = end, perSecond }, legCount] of legCounts) {
    const sentBefore = (time: Micros) =>
      Math.max(0, Math.ceil((time - since) / sendInterval(perSecond)))
    if (until >= end) rate += (perSecond * legCount) / (sentBefore(end) - sentBefore(start))
  }
  return rate
}
