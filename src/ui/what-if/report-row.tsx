import {
  Check,
  CircleCheck,
  CircleHelp,
  CircleX,
  Eye,
  LoaderCircle,
  TriangleAlert,
  Wrench,
} from 'lucide-react'
import { capitalize } from '../../lab/explanations/words'
import { changesText } from '../../what-if/fixes/changes'
import {
  barSeconds,
  experimentSecondsMax,
  type Fix,
  type Outcome,
  type Report,
  type Row,
  survives,
} from '../../what-if/report'
import {
  adviceText,
  briefText,
  effectText,
  visitorsText,
  worseText,
} from '../../what-if/report-text'
import { Button } from '../base/button'
import { useRun } from '../session/owners/contexts'
import { acceptedStore, acceptFix, openChanges } from './accepted-fixes'
import { watch } from './watch'

const STATES = {
  waiting: { Icon: LoaderCircle, label: 'Waiting', color: 'text-muted' },
  unknown: { Icon: CircleHelp, label: 'No result', color: 'text-muted' },
  survives: { Icon: CircleCheck, label: 'Survives', color: 'text-green' },
  suffers: { Icon: TriangleAlert, label: 'Fails briefly', color: 'text-amber' },
  fails: { Icon: CircleX, label: 'Fails', color: 'text-red' },
}

function stateOf({ outcome, error }: Row, { phase }: Report): keyof typeof STATES {
  if (!outcome) return error === undefined && phase === 'experiments' ? 'waiting' : 'unknown'
  if (survives(outcome)) return 'survives'
  const isBrief = outcome.outageSeconds <= barSeconds && outcome.finished && !outcome.lostData[0]
  return isBrief ? 'suffers' : 'fails'
}

interface Props {
  readonly row: Row
  readonly report: Report
  /** The same experiment's outcome in the previous report. */
  readonly before: Outcome | undefined
}

export function ReportRow({ row, report, before }: Props) {
  const run = useRun((run) => run)
  const { experiment, outcome, error, fix } = row
  const state = stateOf(row, report)
  const { Icon, label, color } = STATES[state]
  const advice = report.phase === 'done' || fix ? adviceText(row, report) : ''
  const above = report.rows[report.rows.indexOf(row) - 1]
  const isRepeated = above && adviceText(above, report) === advice
  const hasChanged = before && outcome && briefText(before) !== briefText(outcome)
  return (
    <tr data-testid="experiment" data-id={experiment.id} data-state={state}>
      <th scope="row">
        <span className="flex gap-1.5">
          <Icon size={16} role="img" aria-label={label} className={`mt-0.5 shrink-0 ${color}`} />
          {experiment.title}
        </span>
      </th>
      <td>
        {outcome && outcome.failed > 0 && <Bars outcome={outcome} />}
        <p>{state === 'waiting' ? 'Waiting…' : capitalize(visitorsText(row))}</p>
        {hasChanged && <p className="text-muted">Before: {briefText(before)}</p>}
      </td>
      <td>
        <p className={state === 'survives' ? 'text-muted' : ''}>
          {outcome?.cause ?? error} <i className="text-muted">{outcome?.guesses.join(' ')}</i>
        </p>
        {fix && outcome && (
          <FixOffer id={experiment.id} fix={fix} before={outcome} worse={worseText(fix, report)} />
        )}
        {advice && !isRepeated && <p className="mt-1 text-muted">{advice}</p>}
      </td>
      <td>
        {outcome && (
          <Button
            icon={Eye}
            className="h-7"
            aria-label={`Watch: ${experiment.title}`}
            onClick={() => watch(run, report, row)}
          >
            Watch
          </Button>
        )}
      </td>
    </tr>
  )
}

const BAR_COUNT = experimentSecondsMax / barSeconds

/** Draws the share of failed visits over ten minutes. The gray part follows the experiment's end. */
function Bars({ outcome: { failedShares, failed, sent } }: { readonly outcome: Outcome }) {
  const bars = failedShares.map((share, x) =>
    share > 0 ? `M${x},10v${-Math.max(3, share * 10)}` : '',
  )
  return (
    <svg
      viewBox={`-0.5 0 ${BAR_COUNT} 10`}
      preserveAspectRatio="none"
      role="img"
      aria-label={`${failed} of ${sent} visits failed`}
      className="my-0.5 h-4 w-full max-w-56"
    >
      <path d={`M-0.5,9.5h${BAR_COUNT}`} stroke="var(--line)" />
      <path d={`M-0.5,9.5h${failedShares.length}`} stroke="var(--green)" />
      <path d={bars.join('')} stroke="var(--red)" strokeWidth={0.8} />
    </svg>
  )
}

/** Keeps a number on one line with its unit. */
const keepUnits = (text: string) => text.replace(/(\d) (s|min)\b/g, '$1\u00a0$2')

interface FixProps {
  readonly id: string
  readonly fix: Fix
  readonly before: Outcome
  readonly worse: string
}

function FixOffer({ id, fix, before, worse }: FixProps) {
  const run = useRun((run) => run)
  const isAccepted = acceptedStore.use((state) => openChanges(state, fix.changes).length === 0)
  const problem = acceptedStore.use((state) =>
    state.problem?.row === id ? state.problem : undefined,
  )
  const text = changesText(fix.changes)
  return (
    <div className="mt-1.5 rounded-lg bg-accent-soft px-2 py-1.5" data-testid="fix">
      <div className="flex flex-wrap items-start gap-x-2 gap-y-1">
        <p className="min-w-40 flex-1">
          <b>{text}.</b> {keepUnits(effectText(before, fix))}{' '}
          <span className="text-muted">{keepUnits(worse)}</span>
        </p>
        <Button
          icon={isAccepted ? Check : Wrench}
          className="h-7"
          aria-label={`${isAccepted ? 'Accepted' : 'Accept'}: ${text}`}
          aria-disabled={isAccepted}
          onClick={() => isAccepted || acceptFix(run, id, fix.changes)}
        >
          {isAccepted ? 'Accepted' : 'Accept'}
        </Button>
      </div>
      {problem && (
        <div role="alert" className="mt-1">
          {problem.advice}
          <pre translate="no" className="mt-1 whitespace-pre-wrap font-mono text-xs">
            {problem.text}
          </pre>
        </div>
      )}
    </div>
  )
}
