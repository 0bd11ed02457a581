import { Eye } from 'lucide-react'
import { Fragment, useState } from 'react'
import {
  barSeconds,
  type Report,
  type ReportRow,
  type VisitOutcome,
} from '#teaching/what-if/report'
import { type GridCell, gridLegend, gridOf } from '#teaching/what-if/text/grid'
import { lengthText, outcomeText } from '#teaching/what-if/text/spot-text'
import { Button } from '../base/controls/button'
import { useRun } from '../session/owners/contexts'
import { reportStore } from './report-state'
import { watch } from './watch'

const COLUMN_COUNT = 3
const TONES: { readonly [state in GridCell['state']]?: string } = {
  fails: 'red',
  suffers: 'amber',
  survives: 'green',
}

function resultLabel({ state, text, numbers }: GridCell): string {
  if (state === 'waiting') return state
  if (state === 'survives') return 'no harm'
  return numbers ? `weak spot ${text}` : text
}

/** Every experiment as a cell, which opens its details below its row. */
export function ExperimentGrid({ report }: { readonly report: Report }) {
  const [openId, setOpenId] = useState<string>()
  const cellButton = (cell: GridCell) => {
    const { id, title } = cell.row.experiment
    return (
      <button
        type="button"
        className="toned what-if-cell"
        data-testid="experiment"
        data-id={id}
        data-state={cell.state}
        data-tone={TONES[cell.state] ?? 'grey'}
        aria-label={`What if ${title}: ${resultLabel(cell)}`}
        aria-expanded={id === openId}
        onClick={() => setOpenId(id === openId ? undefined : id)}
      >
        {cell.numbers?.map((number) => (
          <span key={number} className="step-number what-if-number">
            {number}
          </span>
        )) ?? cell.text}
      </button>
    )
  }
  return (
    <section aria-label="Every experiment" className="min-w-0 flex-[1_1_27em]">
      <h3 className="font-semibold">Every experiment</h3>
      {gridOf(report).map(({ name, columns, lines }) => (
        <table key={name} className="what-if-grid">
          <thead>
            <tr>
              <th scope="col">
                <span className="sr-only">{name}</span>
              </th>
              {columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
              {columns.length < COLUMN_COUNT && <td colSpan={COLUMN_COUNT - columns.length} />}
            </tr>
          </thead>
          <tbody>
            {lines.map(({ subject, cells }) => {
              const open = cells.find((cell) => cell && cell.row.experiment.id === openId)
              return (
                <Fragment key={subject}>
                  <tr>
                    <th scope="row">{subject}</th>
                    {cells.map((cell, index) => (
                      <td key={columns[index]}>{cell && cellButton(cell)}</td>
                    ))}
                  </tr>
                  {open && (
                    <tr>
                      <td colSpan={COLUMN_COUNT + 1}>
                        <Details row={open.row} report={report} />
                      </td>
                    </tr>
                  )}
                </Fragment>
              )
            })}
          </tbody>
        </table>
      ))}
      <p className="mt-2 text-xs text-muted">{gridLegend(report)} Press a cell for its details.</p>
    </section>
  )
}

interface RowProps {
  readonly row: ReportRow
  readonly report: Report
}

export function WatchButton({ row, report }: RowProps) {
  const run = useRun((run) => run)
  return (
    <Button
      icon={Eye}
      className="h-7 shrink-0"
      aria-label={`Watch: ${row.experiment.title}`}
      onClick={() => watch(run, report, row)}
    >
      Watch
    </Button>
  )
}

function Details({ row, report }: RowProps) {
  const { experiment, outcome, error } = row
  const before = reportStore.use(
    ({ previous }) => previous?.rows.find((one) => one.experiment.id === experiment.id)?.outcome,
  )
  return (
    <div className="grid gap-1 rounded-lg border border-line p-2" data-testid="experiment-details">
      <div className="flex items-start justify-between gap-2">
        <b>What if {experiment.title}?</b>
        {outcome && <WatchButton row={row} report={report} />}
      </div>
      {outcome && <Chart outcome={outcome} />}
      <p>{outcome ? outcomeText({ experiment, outcome }) : (error ?? 'It has no result yet.')}</p>
      <p className="text-muted">
        {outcome?.cause} <i>{outcome?.guesses.join(' ')}</i>
      </p>
      {before && <p>Before your change: {outcomeText({ experiment, outcome: before })}</p>}
    </div>
  )
}

/** Draws the shares of failed and of slow visits. The slow ones have thinner bars. */
function Chart({ outcome: { bars, failed, slow, sent } }: { readonly outcome: VisitOutcome }) {
  const failures = bars.map((bar, x) => `M${x},10v${-10 * bar.failed}`)
  const delays = bars.map((bar, x) => `M${x},${10 - 10 * bar.failed}v${-10 * bar.slow}`)
  return (
    <figure className="text-xs text-muted">
      <svg
        viewBox={`-0.5 0 ${bars.length} 10`}
        preserveAspectRatio="none"
        role="img"
        aria-label={`Of ${sent} visits, ${failed} failed and ${slow} were slow`}
        className="h-7 w-full bg-green-soft"
      >
        <path d={failures.join('')} stroke="var(--red)" strokeWidth={0.9} />
        <path d={delays.join('')} stroke="var(--amber-bright)" strokeWidth={0.4} />
      </svg>
      <figcaption>
        The share of failed visits{slow > 0 && ', and above it of slow ones,'} over{' '}
        {lengthText(bars.length * barSeconds)}
      </figcaption>
    </figure>
  )
}
