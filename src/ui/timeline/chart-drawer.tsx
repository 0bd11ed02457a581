import './chart.css'
import { type ReactNode, useRef, useState } from 'react'
import type { AutoscalerReport } from '#engine/api/autoscaler-report'
import { splitKey } from '#engine/api/object'
import type { Phase } from '#engine/lab/inspections/history'
import { CloseButton } from '../base/controls/close-button'
import { clockText } from '../base/time'
import { useHistory, useIncidents } from '../kinds/activity/history'
import { useChartedWorkload } from '../kinds/workloads/charted-workload'
import { useInspections } from '../session/engine/use-inspection'
import { useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { showChart } from '../session/view/chart-state'
import { autoscalerRows, type ChartRow, latencyRow, readingText, workloadRows } from './chart-rows'
import { PhaseLane, VisitLane, visitBars } from './lanes'
import { positionInRange, type TimeRange } from './marks'
import { timeAt, useRange, useWheel, useWidth } from './strip'
import { timelineStore } from './timeline-state'

/** A phase that still lasts counts as the longest. */
const lengthOf = ({ from, to = Number.MAX_SAFE_INTEGER }: Phase) => to - from

/** The enlarged timeline. It has the timeline's range, and reads out the time under the pointer. */
export default function ChartDrawer() {
  const session = useSession()
  const box = useRef<HTMLDivElement>(null)
  const [range, width] = [useRange(), useWidth(box)]
  useWheel(box, range)
  const overloads = useIncidents()?.phases.filter((phase) => phase.workload) ?? []
  const [overload] = overloads.toSorted((a, b) => lengthOf(b) - lengthOf(a))
  const workload = useChartedWorkload(overload?.workload)
  const history = useHistory(workload?.id)
  const { namespace = '', name } = splitKey(workload?.autoscaler ?? '')
  const [report] =
    useInspections<AutoscalerReport>(name ? [{ kind: 'autoscaler', namespace, name }] : []) ?? []
  const now = useLab((lab) => Math.floor((lab?.time ?? 0) / 1e6) * 1e6 + 1e6 - 1, [])
  const [pointed, setPointed] = useState<number>()
  const { selectedTime, selectTime } = timelineStore.use()
  const time = Math.min(now, pointed ?? selectedTime ?? now)
  const visits = visitBars(history, { range, width })
  // The latest bar is still filling up. During an overload, the bars end earlier.
  const lastBar = overload && !overload.to ? visits.bars.at(-1) : undefined
  const visitTime = Math.min(time, now - visits.barMicros - 1e6, lastBar?.at ?? now)
  const bar = visits.bars.find(({ at }) => at <= visitTime && visitTime < at + visits.barMicros)
  const failed = bar?.failed
    ? `, ${Math.ceil((100 * bar.failed) / (bar.failed + bar.succeeded))}% fail`
    : ''
  const rows = [
    ...(workload ? workloadRows(workload.name, history?.samples ?? []) : []),
    ...autoscalerRows(report?.decisions ?? []),
  ]
  const latency = latencyRow(visits.bars, visits.barMicros)
  return (
    <section className="chart enlarged" aria-label="Enlarged timeline" data-testid="chart">
      <div className="chart-rows">
        <Row title="At" reading={clockText(time, 0)}>
          <PhaseLane range={range} width={width} />
        </Row>
        <Row title="Visits" reading={bar ? `${Math.round(bar.rate)}/s${failed}` : '–'}>
          <VisitLane {...visits} range={range} />
        </Row>
        {[latency, ...rows].map((row) => (
          <Row
            key={row.title}
            title={row.title}
            reading={readingText(row, row === latency ? visitTime : time)}
          >
            <Plot row={row} range={range} now={now} />
          </Row>
        ))}
        <div
          ref={box}
          className="chart-pointer"
          onPointerMove={(event) => setPointed(timeAt(event, range))}
          onPointerLeave={() => setPointed(undefined)}
          onPointerUp={(event) => selectTime(timeAt(event, range))}
        >
          <span style={{ left: `${positionInRange(time, range) * 100}%` }} />
        </div>
        <p className="chart-axis" aria-hidden>
          {[0, 0.25, 0.5, 0.75, 1].map((share) => (
            <span key={share}>{clockText(range.from + share * (range.to - range.from), 0)}</span>
          ))}
        </p>
      </div>
      <CloseButton label="Hide chart" onClick={() => showChart(session.page, false)} />
    </section>
  )
}

interface RowProps {
  readonly title: string
  readonly reading: string
  readonly children: ReactNode
}

function Row({ title, reading, children }: RowProps) {
  return (
    <>
      <p className="chart-title" data-testid="chart-row">
        <span className="truncate text-muted">{title}</span> <b>{reading}</b>
      </p>
      <div className="chart-plot">{children}</div>
    </>
  )
}

interface PlotProps {
  readonly row: ChartRow
  readonly range: TimeRange
  readonly now: number
}

function Plot({ row: { points, scaleMin, format }, range, now }: PlotProps) {
  const peak = Math.max(0, ...points.map(({ value = 0 }) => value))
  const top = 1.1 * Math.max(scaleMin, peak, ...points.map(({ goal = 0 }) => goal))
  const xOf = (time: number) => positionInRange(time, range)
  const pathOf = (series: 'value' | 'goal', isArea = false) =>
    points
      .map(({ at, [series]: value }, index) => {
        if (value === undefined) return ''
        const [x, y, end] = [
          xOf(at),
          1 - value / top,
          xOf(Math.min(now, points[index + 1]?.at ?? now)),
        ]
        if (isArea) return `M${x} 1V${y}H${end}V1Z`
        return `${points[index - 1]?.[series] === undefined ? `M${x} ` : 'V'}${y}H${end}`
      })
      .join('')
  return (
    <>
      <svg className="size-full" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden>
        <path d={pathOf('value', true)} fill="var(--accent-soft)" />
        <path d={pathOf('goal')} className="chart-line" stroke="var(--ink)" strokeDasharray="4 3" />
        <path d={pathOf('value')} className="chart-line" stroke="var(--accent)" />
      </svg>
      {peak > 0 && <span className="chart-peak">peak {format(peak)}</span>}
    </>
  )
}
