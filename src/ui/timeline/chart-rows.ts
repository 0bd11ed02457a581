// The rows of the enlarged timeline, below the visits.
import type { AutoscalerDecision } from '#engine/api/autoscaler-report'
import type { WorkloadSample } from '#engine/lab/inspections/history'
import type { VisitBar } from '../kinds/activity/history'
import { decidingMetric, metricTitle, metricValueText } from '../kinds/load/autoscaler-metric'
import { usageText } from '../kinds/load/usage'
import { responseTimeText } from '../kinds/traffic/traffic'

/** A value that holds until the next point. `goal` is drawn dashed. Undefined leaves a gap. */
export interface ChartPoint {
  readonly at: number
  readonly value?: number | undefined
  readonly goal?: number | undefined
}

export interface ChartRow {
  readonly title: string
  readonly points: readonly ChartPoint[]
  /** The row has room for at least this value, so that a small one looks small. */
  readonly scaleMin: number
  /** Follows the value, and precedes the goal. */
  readonly goalWord?: string
  format(value: number): string
}

/** A workload gets a row for its queue once this many requests have waited. */
const QUEUE_MIN = 5

export function latencyRow(bars: readonly VisitBar[], barMicros: number): ChartRow {
  const points = bars.flatMap(({ at, latencyMicros: value }, index): ChartPoint[] => {
    const end = at + barMicros
    return bars[index + 1]?.at === end ? [{ at, value }] : [{ at, value }, { at: end }]
  })
  return { title: 'Mean latency', points, scaleMin: 100_000, format: responseTimeText }
}

export function workloadRows(
  name: string,
  samples: readonly WorkloadSample[],
): readonly ChartRow[] {
  const queue = {
    title: `Waiting in ${name}`,
    points: samples.map(({ at, waitingCount = 0 }) => ({ at, value: waitingCount })),
    scaleMin: QUEUE_MIN,
    format: String,
  }
  return [
    ...(queue.points.some(({ value }) => value >= QUEUE_MIN) ? [queue] : []),
    {
      title: `Ready pods of ${name}`,
      points: samples.map(({ at, ready, wanted }) => ({ at, value: ready, goal: wanted })),
      scaleMin: 1,
      goalWord: ' of ',
      format: String,
    },
    {
      title: 'CPU',
      points: samples.map(({ at, cpuMillis }) => ({ at, value: cpuMillis })),
      scaleMin: 100,
      format: (value) => usageText('cpu', value),
    },
    {
      title: 'Memory',
      points: samples.map(({ at, memoryBytes }) => ({ at, value: memoryBytes })),
      scaleMin: 64 * 2 ** 20,
      format: (value) => usageText('memory', value),
    },
  ]
}

/** Charts the metric that decided an autoscaler's latest sync. Empty if no sync has fetched one. */
export function autoscalerRows(decisions: readonly AutoscalerDecision[]): readonly ChartRow[] {
  const metric = decisions.map(decidingMetric).findLast((reading) => reading !== undefined)
  if (!metric) return []
  const title = metricTitle(metric)
  const points = decisions.map(({ at, metrics }) => {
    const reading = metrics.find((one) => metricTitle(one) === title)
    return { at, value: reading?.current, goal: reading?.target }
  })
  const format = (value: number) => metricValueText(metric, value)
  return [{ title, points, scaleMin: 1, goalWord: ', target ', format }]
}

/** Returns a row's values at a time, such as `2 of 3`. */
export function readingText({ points, goalWord, format }: ChartRow, time: number): string {
  const { value, goal } = points.findLast(({ at }) => at <= time) ?? {}
  return `${value === undefined ? '–' : format(value)}${goal === undefined ? '' : goalWord + format(goal)}`
}
