// The run's history, for the timeline, the narrator and the tables. A real cluster has none.
import type {
  HistoryInspection,
  IncidentsInspection,
  VisitBucket,
} from '#engine/lab/inspections/history'
import { useInspection } from '../../session/engine/use-inspection'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'

/** Undefined while the page hides explanations. */
export function useIncidents(): IncidentsInspection | undefined {
  const incidents = useInspection<IncidentsInspection>({ kind: 'incidents' })
  return spoilersStore.use(hidesExplanations) ? undefined : incidents
}

export function useHistory(workload?: string): HistoryInspection | undefined {
  return useInspection<HistoryInspection>({ kind: 'history', workload })
}

export interface VisitBar extends VisitBucket {
  /** The visits per second, over the buckets that have any. */
  readonly rate: number
  readonly latencyMicros: number
}

/** Merges buckets into bars of at least `minMicros`. Their length doubles, so that they seldom shift. */
export function barsOf({ visits, bucketMicros }: HistoryInspection, minMicros: number) {
  const barMicros = bucketMicros * 2 ** Math.max(0, Math.ceil(Math.log2(minMicros / bucketMicros)))
  const sums = new Map<number, VisitBucket & { readonly micros: number }>()
  for (const bucket of visits) {
    const at = bucket.at - (bucket.at % barMicros)
    const { succeeded = 0, failed = 0, totalMicros = 0, micros = 0 } = sums.get(at) ?? {}
    sums.set(at, {
      at,
      succeeded: succeeded + bucket.succeeded,
      failed: failed + bucket.failed,
      totalMicros: totalMicros + bucket.totalMicros,
      micros: micros + bucketMicros,
    })
  }
  const bars = [...sums.values()].map(({ micros, ...sum }): VisitBar => {
    const count = sum.succeeded + sum.failed
    return { ...sum, rate: (count * 1e6) / micros, latencyMicros: sum.totalMicros / count }
  })
  return { bars, barMicros }
}
