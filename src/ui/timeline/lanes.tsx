// The first two lanes of the enlarged timeline: the incidents' phases, and the visits.
import type { HistoryInspection, Phase } from '#engine/lab/inspections/history'
import { barsOf, useIncidents, type VisitBar } from '../kinds/activity/history'
import { SLOW_MICROS } from '../kinds/traffic/traffic'
import { useLab } from '../session/sources/hooks'
import { positionInRange, type TimeRange } from './marks'
import { placePhases } from './phase-labels'

export interface Axis {
  readonly range: TimeRange
  /** In pixels. */
  readonly width: number
}

const TONES = {
  bad: { band: 'border-red bg-red-soft', label: 'text-red' },
  warn: { band: 'border-amber bg-amber-soft', label: 'text-amber' },
  busy: { band: 'border-blue bg-blue-soft', label: 'text-blue' },
}
const BAR_PX_MIN = 3.5

/** The time in whole seconds while a phase lasts, and otherwise 0, so that a calm page doesn't render. */
export function usePhaseClock(phases: readonly Pick<Phase, 'to'>[]): number {
  const isOpen = phases.some(({ to }) => to === undefined)
  return useLab((lab) => (isOpen ? Math.floor((lab?.time ?? 0) / 1e6) * 1e6 : 0), [isOpen])
}

export function PhaseLane({ range, width }: Axis) {
  const phases = useIncidents()?.phases ?? []
  const now = usePhaseClock(phases)
  return (
    <div className="relative h-4 shrink-0 text-xs leading-4 font-semibold whitespace-nowrap">
      {placePhases(phases, range, { width, now }).map(
        ({ from, label, tone, text, left, right, labelLeft }) => (
          <span key={`${from} ${label}`} title={text}>
            <span
              className={`absolute inset-y-0 min-w-0.5 border-b-2 ${TONES[tone].band}`}
              style={{ left, width: Math.max(0, right - left - 1) }}
            />
            <span
              className={
                labelLeft === undefined ? 'sr-only' : `absolute -top-px z-1 ${TONES[tone].label}`
              }
              style={{ left: labelLeft }}
            >
              {text}
            </span>
          </span>
        ),
      )}
    </div>
  )
}

export function visitBars(history: HistoryInspection | undefined, { range, width }: Axis) {
  const minMicros = ((range.to - range.from) * BAR_PX_MIN) / Math.max(100, width)
  const { bars, barMicros } = history ? barsOf(history, minMicros) : { bars: [], barMicros: 0 }
  return { barMicros, bars: bars.filter(({ at }) => at + barMicros > range.from && at < range.to) }
}

/** A dead pod's timeouts also raise the mean, so beside failures only an overload counts as slow. */
export function isSlowBar(bar: VisitBar, barMicros: number, phases: readonly Phase[]): boolean {
  const { at, failed, latencyMicros } = bar
  const isOverload = ({ workload, from, to = at }: Phase) =>
    workload !== undefined && from < at + barMicros && at <= to
  return latencyMicros > SLOW_MICROS && (failed === 0 || phases.some(isOverload))
}

/** Visits that succeeded are bars. Failed ones are a solid block that hangs from the top. */
export function VisitLane(props: ReturnType<typeof visitBars> & Pick<Axis, 'range'>) {
  const { bars, barMicros, range } = props
  const phases = useIncidents()?.phases ?? []
  const peak = Math.max(...bars.map(({ rate }) => rate))
  const step = barMicros / (range.to - range.from)
  const paths = { succeeded: '', slow: '', failed: '' }
  for (const bar of bars) {
    const { at, rate, succeeded, failed } = bar
    const x = positionInRange(at, range)
    const heightOf = (count: number) => (0.9 * count * rate) / (succeeded + failed) / peak
    const path = isSlowBar(bar, barMicros, phases) ? 'slow' : 'succeeded'
    paths[path] += `M${x} 1v${-heightOf(succeeded)}h${0.7 * step}V1Z`
    // A single failure among hundreds of visits is still visible.
    if (failed > 0) paths.failed += `M${x} 0v${Math.max(0.15, heightOf(failed))}h${step}V0Z`
  }
  return (
    <svg className="min-h-0 w-full flex-1" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden>
      <path d={paths.succeeded} fill="var(--green-bright)" />
      <path d={paths.slow} fill="var(--amber-bright)" />
      <path d={paths.failed} fill="var(--red)" />
    </svg>
  )
}
