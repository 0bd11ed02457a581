// The metrics that an autoscaler reads.
import type { AutoscalerDecision, MetricReading } from '#engine/api/autoscaler-report'
import { memoryText } from '../machine/capacity'

/** Returns the reading that calls for the most replicas, and so decides. */
export function decidingMetric({ metrics }: AutoscalerDecision): MetricReading | undefined {
  return metrics.toSorted((a, b) => (b.replicas ?? -1) - (a.replicas ?? -1))[0]
}

/** Formats a value of a metric: `240%`, `250m` or `64 MiB`. */
export function metricValueText({ name, unit }: MetricReading, value: number): string {
  if (unit === 'percent') return `${value}%`
  if (name === 'memory') return memoryText(value / 1000)
  return name === 'cpu' ? `${value}m` : `${value / 1000}`
}

/** Names what a metric measures: `CPU, % of requests`. */
export function metricTitle({ name, container, unit }: MetricReading): string {
  const resource = name === 'cpu' ? 'CPU' : name === 'memory' ? 'Memory' : name
  const user = container ? ` of ${container}` : ''
  return `${resource}${user}, ${unit === 'percent' ? '% of requests' : 'per pod'}`
}
