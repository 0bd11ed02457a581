// biome-ignore-all lint/suspicious/noArrayIndexKey: a step is identified by its position

import { Check, CircleHelp, X } from 'lucide-react'
import { capitalize, durationText } from '#engine/lab/explanations/words'
import type { AttemptReport } from '#teaching/lessons/exam/attempt'
import { formatScore, percentOf } from '#teaching/lessons/exam/score'
import type { VerifiedExam } from '#teaching/lessons/exam/verify-exam'
import type { ResultRow, ResultScores } from '#teaching/lessons/results/result-rows'
import { Button } from '../../base/controls/button'
import { usePage } from '../../session/owners/contexts'
import { labelRuns } from './run-labels'
import { OUTCOME_WORDS, OutcomeIcon } from './step-outcome'
import { openStudentRun } from './student-run'

const STATUS_MARKS = {
  verified: { Icon: Check, color: 'text-green' },
  'not verified': { Icon: X, color: 'text-red' },
  "can't be verified here": { Icon: CircleHelp, color: 'text-amber' },
} as const

export function ResultsTable({ rows }: { readonly rows: readonly ResultRow[] }) {
  const isExam = rows.some(({ scores }) => scores?.exam)
  const selfReported = <span className="block font-normal text-muted">self-reported</span>
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table
    <section aria-label="Results" tabIndex={0} className="-mx-2 max-h-[60vh] overflow-auto">
      <table className="data-table min-w-3xl text-[13px]">
        <thead className="sticky top-0 bg-surface whitespace-nowrap">
          <tr>
            <th className="w-1/5">Name</th>
            <th>Replay</th>
            <th>{isExam ? 'Score' : 'Steps done'}</th>
            <th>{isExam ? 'Points' : 'Failed requests'}</th>
            <th>{isExam ? 'By topic' : <>Predictions {selfReported}</>}</th>
            <th>{isExam ? 'Cluster time' : <>Hints {selfReported}</>}</th>
            {isExam && <th>Attempt {selfReported}</th>}
            <th>Run</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={`${row.fileName} ${row.name}`} row={row} isExam={isExam} />
          ))}
        </tbody>
      </table>
    </section>
  )
}

function Row({ row, isExam }: { readonly row: ResultRow; readonly isExam: boolean }) {
  const page = usePage()
  const { name, fileName, status, reason, scores, notes, runs } = row
  const { Icon, color } = STATUS_MARKS[status]
  return (
    <tr data-testid="result" data-verified={scores !== undefined}>
      <th scope="row" className="wrap-anywhere">
        <bdi className="block font-medium">{name}</bdi>
        <bdi className="block text-xs text-muted">{fileName}</bdi>
      </th>
      <td className="wrap-anywhere" colSpan={scores ? 1 : isExam ? 7 : 6}>
        <p className={`flex items-center gap-1 font-medium ${color}`}>
          <Icon size={15} aria-hidden /> {capitalize(status)}
        </p>
        {reason && <p>{reason}</p>}
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
      </td>
      {scores && (scores.exam ? <ExamCells exam={scores.exam} /> : <ScoreCells scores={scores} />)}
      {scores && isExam && <AttemptCell attempt={scores.attempt} />}
      {scores && (
        <td className="space-y-1">
          {labelRuns(runs).map(({ run, label }) => (
            <Button
              key={label}
              className="flex whitespace-nowrap"
              aria-label={`${label}: ${name || fileName}`}
              onClick={() => openStudentRun(page, name || fileName, run)}
            >
              {label}
            </Button>
          ))}
        </td>
      )}
    </tr>
  )
}

function ScoreCells({ scores }: { readonly scores: ResultScores }) {
  const { steps, stepsDone, failedRequests, predictionsRight, predictionsMade, hintsUsed } = scores
  return (
    <>
      <td>
        {stepsDone} of {steps.length}
        <span className="mt-0.5 flex flex-wrap gap-0.5">
          {steps.map((outcome, step) => {
            const label = `Step ${step + 1}: ${OUTCOME_WORDS[outcome]}`
            return (
              <span key={step} role="img" aria-label={label} title={label}>
                <OutcomeIcon outcome={outcome} />
              </span>
            )
          })}
        </span>
      </td>
      <td>{failedRequests ?? 'No traffic'}</td>
      <td className="whitespace-nowrap">
        {predictionsMade === 0 ? 'None' : `${predictionsRight} of ${predictionsMade} right`}
      </td>
      <td>{hintsUsed}</td>
    </>
  )
}

function ExamCells({ exam }: { readonly exam: VerifiedExam }) {
  return (
    <>
      <td className="font-medium">{percentOf(exam)}%</td>
      <td>{formatScore(exam)}</td>
      <td>
        {exam.topics.map(({ topic, points, pointsMax }) => (
          <p key={topic}>{`${topic}: ${points} of ${pointsMax}`}</p>
        ))}
      </td>
      <td>{durationText(exam.duration)}</td>
    </>
  )
}

function AttemptCell({ attempt }: { readonly attempt: AttemptReport | undefined }) {
  return (
    <td>
      {attempt?.number ?? 'Not recorded'}
      {attempt?.wereSolutionsShown && <p className="text-amber">Solutions shown before</p>}
    </td>
  )
}
