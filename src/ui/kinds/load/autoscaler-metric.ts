// The data of an autoscaler's chart: its load, target and replicas at each sync.
import type { AutoscalerDecision, MetricReading } from '../../../api/autoscaler-report'
import { clockText } from '../../base/time'
import { formatCount } from '../../base/words'
import { memoryText } from '../machine/capacity'

export interface ChartPoint {
  /** The position of the sync on the time axis, from 0 to 1. */
  readonly x: number
  /** Undefined if the sync had no value for the metric. */
  readonly load: number | undefined
  readonly target: number | undefined
  readonly replicas: number
}

export interface AutoscalerChart {
  /** The latest reading of the charted metric. Undefined if no sync has fetched a metric. */
  readonly metric: MetricReading | undefined
  readonly startMicros: number
  readonly endMicros: number
  readonly points: readonly ChartPoint[]
}

const MINUTE = 60_000_000
/** The time axis grows with the autoscaler's age, between these lengths. */
const SPAN_MIN = 2 * MINUTE
const SPAN_MAX = 15 * MINUTE

/** Returns the reading that calls for the most replicas, and so decides. */
export function decidingMetric({ metrics }: AutoscalerDecision): MetricReading | undefined {
  return metrics.toSorted((a, b) => (b.replicas ?? -1) - (a.replicas ?? -1))[0]
}

/** Charts the metric that decided the latest sync. Undefined before the first sync. */
export function chartOf(decisions: readonly AutoscalerDecision[]): AutoscalerChart | undefined {
  const last = decisions.at(-1)
  if (!last) return undefined
  const shown = decisions.filter(({ at }) => at >= last.at - SPAN_MAX)
  const startMicros = shown[0]!.at
  const endMicros = Math.max(last.at, startMicros + SPAN_MIN)
  const metric = shown.map(decidingMetric).findLast((reading) => reading !== undefined)
  const isCharted = ({ name, container, unit }: MetricReading) =>
    name === metric?.name && container === metric.container && unit === metric.unit
  const points = shown.map(({ at, metrics, desiredReplicas }): ChartPoint => {
    const reading = metrics.find(isCharted)
    const x = (at - startMicros) / (endMicros - startMicros)
    return { x, load: reading?.current, target: reading?.target, replicas: desiredReplicas }
  })
  return { metric, startMicros, endMicros, points }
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

/** The chart's text alternative. */
export function chartText({ metric, points, startMicros }: AutoscalerChart): string {
  const counts = points.map(({ replicas }) => replicas)
  const changes = counts.filter((count, index) => count !== counts[index - 1])
  const replicas =
    changes.length === 1
      ? `It kept ${formatCount(changes[0]!, 'replica')}.`
      : `Replicas: ${changes.join(', then ')}.`
  const since = `Since ${clockText(startMicros, 0)}.`
  const loads = points.flatMap(({ load }) => load ?? [])
  if (!metric || loads.length === 0) return `${since} No load was measured. ${replicas}`
  const text = (value: number) => metricValueText(metric, value)
  const latest = metric.current === undefined ? 'unknown' : text(metric.current)
  const values = `now ${latest}, peak ${text(Math.max(...loads))}, target ${text(metric.target)}`
  return `${since} ${metricTitle(metric)}: ${values}. ${replicas}`
}
