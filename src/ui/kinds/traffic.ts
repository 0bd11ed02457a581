// Formats the traffic generator's statistics for display.
import { recentSeconds, type TrafficSecond, type TrafficState } from '../../lab/state'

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
export function recentText({ recent }: Pick<TrafficState, 'recent'>): string {
  if (recent.answered + recent.failed === 0) return 'No response yet'
  return `${recent.failed || 'None'} failed in the last ${recentSeconds} s`
}

/**
 * Formats the average latency of the latest second that had a response, plus the last minute's peak
 * if that is over 50% higher.
 */
export function latencyText(seconds: readonly TrafficSecond[]): string {
  const times = seconds.flatMap(({ answered, latencyMicros }) => {
    return answered > 0 ? [latencyMicros] : []
  })
  const text = (micros: number) => `${Math.round(micros / 100) / 10} ms`
  const latest = times.at(-1)
  if (latest === undefined) return ''
  const highest = Math.max(...times)
  const peak = highest > latest * 1.5 ? `, up to ${text(highest)} in the last minute` : ''
  return `Latency ${text(latest)}${peak}`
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
