import { Download, RotateCcw, Undo2 } from 'lucide-react'
import { useEffect } from 'react'
import { formatList } from '#engine/lab/explanations/words'
import { distinctChanges } from '#teaching/what-if/fixes/changes'
import type { Report } from '#teaching/what-if/report'
import { reportMarkdown } from '#teaching/what-if/text/markdown'
import {
  appendixOf,
  headline,
  omissionsIn,
  remainingText,
  scopeText,
} from '#teaching/what-if/text/report-text'
import { Button } from '../base/controls/button'
import { DialogFrame } from '../base/controls/dialog-frame'
import { ManualLink } from '../base/controls/manual-link'
import { downloadText } from '../base/sharing/download'
import { useRun } from '../session/owners/contexts'
import { openDialog } from '../session/view/ui-state'
import { acceptedStore, undoLastFix } from './accepted-fixes'
import { ExperimentGrid } from './experiment-grid'
import { refreshReport, reportStore, startReport } from './report-state'
import { AcceptButton, AcceptProblem, SpotCard } from './spot-card'
import { endWatch } from './watch'
import './report.css'

/** The report. Closing the dialog doesn't stop its experiments. */
export default function WhatIfDialog() {
  const run = useRun((run) => run)
  const { report, refusal, isOutdated } = reportStore.use()
  useEffect(() => {
    // The report, and Apply, concern the present.
    if (run.isRewind) endWatch(run)
    void refreshReport(run)
  }, [run])
  return (
    <DialogFrame title="What if?" wide="full" onClose={() => openDialog(run.page, undefined)}>
      <div
        data-testid="what-if"
        data-phase={refusal ? 'refused' : (report?.phase ?? 'survey')}
        className="text-sm wrap-break-word"
      >
        {report ? (
          <ReportBody report={report} />
        ) : (
          <p role={refusal ? 'alert' : 'status'} className="text-base">
            {refusal ?? (isOutdated ? OUTDATED : INTRODUCTION)}
          </p>
        )}
        <Footer />
      </div>
    </DialogFrame>
  )
}

const INTRODUCTION = 'Each failure is tried in a copy of your cluster, while visitors use the app.'
const OUTDATED =
  "The last report is out of date, because the cluster or the visitors' address has changed. A new one is running."

function ReportBody({ report }: { readonly report: Report }) {
  const previous = reportStore.use((state) => state.previous)
  const fixes = report.weakSpots.flatMap(({ fix }) => fix ?? [])
  return (
    <>
      <div className="-mt-2 flex flex-wrap items-start gap-x-4 gap-y-1">
        <p role="status" aria-busy={report.phase !== 'done'} className="min-w-60 flex-1 text-base">
          <b>{headline(report)}</b> {remainingText(report)}
          {previous && ` Before your change: ${previous.weakSpots.length}.`}
        </p>
        {fixes.length > 1 && report.remaining && (
          <AcceptButton id="all" changes={distinctChanges(fixes.flatMap((fix) => fix.changes))} />
        )}
        <AcceptProblem id="all" />
      </div>
      <p>
        <span className="font-medium text-amber">{omissionsIn(report).join(' ')}</span>{' '}
        <span className="text-muted">{report.phase !== 'experiments' && scopeText(report)}</span>{' '}
        <ManualLink topic="whatIf" />
      </p>
      <div className="mt-3 flex flex-wrap gap-x-6 gap-y-3">
        <div className="min-w-0 flex-[99_1_38em]">
          <ol aria-label="Weak spots">
            {report.weakSpots.map((spot) => (
              <SpotCard key={spot.key} spot={spot} report={report} />
            ))}
          </ol>
          {appendixOf(report).map(({ title, lines }) => (
            <details key={title} className="text-muted">
              <summary className="cursor-pointer py-0.5">{title}</summary>
              <ul className="list-disc pl-8">
                {lines.map((line) => (
                  <li key={line}>{line}</li>
                ))}
              </ul>
            </details>
          ))}
        </div>
        <ExperimentGrid report={report} />
      </div>
    </>
  )
}

/** Stays in view while the report scrolls: the progress, the accepted fixes, and the report's actions. */
function Footer() {
  const run = useRun((run) => run)
  const { report, pool } = reportStore.use()
  const edits = acceptedStore.use((state) => state.edits)
  const files = [...new Set(edits.flatMap((edit) => edit.files))]
  const isOneApply = new Set(edits.flatMap((edit) => edit.units)).size === 1
  const apply = () => {
    openDialog(run.page, undefined)
    run.page.editor.apply()
  }
  return (
    <div className="sticky bottom-0 -mx-5 mt-3 -mb-5 flex flex-wrap items-center gap-2 border-t border-line bg-surface px-5 py-3">
      {pool && <Progress report={report} />}
      {pool ? (
        <Button onClick={() => pool.close()}>Cancel</Button>
      ) : (
        <Button icon={RotateCcw} onClick={() => startReport(run)}>
          Run again
        </Button>
      )}
      {report && report.phase !== 'experiments' && (
        <Button
          icon={Download}
          onClick={() => downloadText('what-if.md', reportMarkdown(report), 'text/markdown')}
        >
          Save as Markdown
        </Button>
      )}
      <p role="status" className="flex-1 text-right">
        {files.length > 0 &&
          `Changed ${formatList(files)}.${isOneApply ? '' : ' Apply each of them.'}`}
      </p>
      {files.length > 0 && (
        <Button icon={Undo2} onClick={() => undoLastFix(run)}>
          Undo
        </Button>
      )}
      {isOneApply && (
        <Button variant="primary" onClick={apply}>
          Apply and compare
        </Button>
      )}
    </div>
  )
}

function Progress({ report }: { readonly report: Report | undefined }) {
  const { rows = [], phase } = report ?? {}
  const done = rows.filter(({ outcome, error }) => outcome ?? error).length
  const isCounted = phase === 'experiments'
  const text = isCounted
    ? `${done} of ${rows.length} tried`
    : phase
      ? 'Measuring fixes…'
      : 'Copying the cluster…'
  return (
    <label className="flex items-center gap-2">
      <progress className="w-24" max={rows.length || 1} value={isCounted ? done : undefined} />
      {text}
    </label>
  )
}
