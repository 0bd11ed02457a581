import type { Latency } from '../../lab/state'
import type { Micros } from '../../sim/time'

/** Returns the median and the 95th percentile of latencies, by nearest rank. Undefined if empty. */
export function summarizeLatencies(latencies: readonly Micros[]): Latency | undefined {
  if (latencies.length === 0) return undefined
  const sorted = Float64Array.from(latencies).sort()
  const percentile = (percent: number) =>
    sorted[Math.ceil((sorted.length * percent) / 100) - 1] as Micros
  return { medianMicros: percentile(50), p95Micros: percentile(95) }
}
