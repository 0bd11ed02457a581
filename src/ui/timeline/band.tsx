// The timeline's thin band, and the labels of one incident above it.
import type { Outage } from '#engine/lab/inspections/history'
import { useHistory, useIncidents } from '../kinds/activity/history'
import { useLab } from '../session/sources/hooks'
import { type Axis, isSlowBar, usePhaseClock, visitBars } from './lanes'
import { incidentAt, pixelOf, placePhases } from './phase-labels'

interface Props extends Axis {
  /** The time under the pointer. Undefined if the pointer is elsewhere. */
  readonly pointedTime: number | undefined
}

interface Span {
  readonly from: number
  readonly to: number
}

/** In pixels. A worse state is thicker, so that the color isn't its only sign. */
const THICKNESS = { calm: 4, warn: 7, bad: 10 }
const SPAN_WIDTH_MIN = 2

/**
 * The band is green while visits succeed, amber during an incident or slow visits, and red while
 * visits fail or a workload is down. A quiet time without visits stays gray, because nothing has
 * measured the app.
 */
export function Band({ range, width, pointedTime }: Props) {
  const { phases = [], outages = [] } = useIncidents() ?? {}
  const now = usePhaseClock([...phases, ...outages])
  const { bars, barMicros } = visitBars(useHistory(), { range, width })
  const xOf = (time: number) => pixelOf(time, range, width)
  // The end moves by whole pixels, to save repaints.
  const end = useLab((lab) => Math.round(pixelOf(lab?.time ?? 0, range, width)), [range, width])

  const spansOf = (some: typeof bars) => some.map(({ at }) => ({ from: at, to: at + barMicros }))
  const untilNow = ({ from, to = now }: Outage) => ({ from, to })
  const failed = [...spansOf(bars.filter((bar) => bar.failed > 0)), ...outages.map(untilNow)]
  const slow = spansOf(bars.filter((bar) => isSlowBar(bar, barMicros, phases)))
  const incidents = phases.filter(({ tone }) => tone !== 'busy').map(untilNow)
  const pathOf = (spans: readonly Span[]) =>
    spans
      .filter(({ from, to }) => to >= range.from && from <= range.to)
      .map(({ from, to }) => {
        const left = Math.floor(xOf(from))
        return `M${left} 5H${Math.max(left + SPAN_WIDTH_MIN, Math.min(end, Math.ceil(xOf(to))))}`
      })
      .join('')

  const labeled = incidentAt(phases, pointedTime)
  return (
    <>
      <div className="relative h-4 shrink-0 text-xs leading-4 whitespace-nowrap">
        {placePhases(phases, range, { width, now, labeled }).map(
          ({ from, to = now, label, tone, text, labelLeft }) => {
            const middle = (from + to) / 2
            const hasFailures = failed.some((span) => span.from <= middle && middle < span.to)
            const color = hasFailures ? 'text-red' : tone === 'busy' ? 'text-muted' : 'text-amber'
            return (
              <span
                key={`${from} ${label}`}
                className={labelLeft === undefined ? 'sr-only' : `absolute ${color}`}
                style={{ left: labelLeft }}
                data-testid="phase"
              >
                {text}
              </span>
            )
          },
        )}
      </div>
      <svg className="h-2.5 w-full shrink-0" strokeWidth={THICKNESS.calm} aria-hidden>
        <path d={`M0 5H${width}`} stroke="var(--grey-soft)" />
        <path d={`M0 5H${end}`} stroke="var(--line-strong)" />
        <path d={pathOf(spansOf(bars))} stroke="var(--green-bright)" />
        <path
          d={pathOf([...incidents, ...slow])}
          stroke="var(--amber-bright)"
          strokeWidth={THICKNESS.warn}
        />
        <path d={pathOf(failed)} stroke="var(--red)" strokeWidth={THICKNESS.bad} />
      </svg>
    </>
  )
}
