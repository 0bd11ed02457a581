// Formats the traffic generator's statistics for display.
import { splitKey } from '#engine/api/object'
import { slowVisitSeconds } from '#engine/lab/commands/commands'
import { recentSeconds, type TrafficState } from '#engine/lab/state'
import { formatList } from '../../base/words'

/**
 * Formats the success rate of generated traffic. The rate is rounded down, so that any failure
 * keeps it below 100%.
 */
export function rateText({ answered, failed }: Pick<TrafficState, 'answered' | 'failed'>): string {
  const all = answered + failed
  if (all === 0) return 'No response yet'
  if (failed === 0) return `All ${answered} answered`
  const tenths = Math.min(999, Math.floor((answered / all) * 1000))
  return `${tenths / 10}% answered, ${failed} failed`
}

/** Formats the present state of generated traffic: `12 failed in the last 10 s`. */
export function recentText({ ended }: Pick<TrafficState, 'ended'>): string {
  if (ended.answered + ended.failed === 0) return 'No response yet'
  return `${ended.failed || 'None'} failed in the last ${recentSeconds} s`
}

/**
 * The request rates that the page offers, per second. 200 catches very brief outages, and the low
 * rates suit an app that computes for each request.
 */
export const TRAFFIC_RATES = [1, 2, 5, 10, 20, 50, 100, 200]

/** Formats a latency: `2.1 ms`, `150 ms` or `1.2 s`. */
export function responseTimeText(micros: number): string {
  if (micros >= 999_500) return `${Math.round(micros / 100_000) / 10} s`
  return `${micros < 10_000 ? Math.round(micros / 100) / 10 : Math.round(micros / 1000)} ms`
}

/** A visit that takes longer is slow. */
export const SLOW_MICROS = slowVisitSeconds * 1_000_000

/** Formats the 95th percentile of the last seconds' latency. Undefined unless it is slow. */
export function slowTimeOf({
  latency,
}: Pick<TrafficState['recent'], 'latency'>): string | undefined {
  return latency && latency.p95Micros > SLOW_MICROS
    ? responseTimeText(latency.p95Micros)
    : undefined
}

/** Formats the latency of the last seconds. Empty if no request has ended in them. */
export function latencyText({ latency }: Pick<TrafficState['recent'], 'latency'>): string {
  if (!latency) return ''
  const [median, p95] = [latency.medianMicros, latency.p95Micros].map(responseTimeText)
  return `Latency ${median} (median), ${p95} (p95)`
}

/** Returns each pod's share of the responses in percent, largest first. */
export function sharesOf({
  pods,
  answered,
}: Pick<TrafficState, 'pods' | 'answered'>): readonly (readonly [pod: string, percent: number])[] {
  return Object.entries(pods)
    .sort(([, a], [, b]) => b - a)
    .map(([pod, count]) => [pod, Math.round((count / answered) * 100)])
}

const DOWN_NAMES_MAX = 2

/** Formats one or more Services: `db is down`, `api and db are down`, `3 Services are down`. */
export function downText(down: readonly string[]): string {
  if (down.length > DOWN_NAMES_MAX) return `${down.length} Services are down`
  return `${formatList(down.map((key) => splitKey(key).name))} ${down[1] ? 'are' : 'is'} down`
}
