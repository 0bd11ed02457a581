import { Download, RotateCcw, Undo2 } from 'lucide-react'
import { useEffect } from 'react'
import { formatList } from '../../lab/explanations/words'
import type { Report } from '../../what-if/report'
import { beforeText, headline, reportMarkdown, visitText } from '../../what-if/report-text'
import { Button } from '../base/button'
import { DialogFrame } from '../base/dialog-frame'
import { downloadText } from '../base/download'
import { useRun } from '../session/owners/contexts'
import { openDialog } from '../session/view/ui-state'
import { acceptedStore, undoLastFix } from './accepted-fixes'
import { ReportRow } from './report-row'
import { refreshReport, reportStore, startReport } from './report-state'
import { endWatch } from './watch'
import './report.css'

/** The report. Closing the dialog doesn't stop its experiments. */
export default function WhatIfDialog() {
  const run = useRun((run) => run)
  const { report, refusal, previous } = reportStore.use()
  useEffect(() => {
    // The report, and Apply, concern the present.
    if (run.isVisit) endWatch(run)
    void refreshReport(run)
  }, [run])
  const hasRows = report?.rows.some(({ outcome }) => outcome)
  return (
    <DialogFrame title="What if?" wide="full" onClose={() => openDialog(run.page, undefined)}>
      <div
        data-testid="what-if"
        data-phase={refusal ? 'refused' : (report?.phase ?? 'survey')}
        className="text-sm"
      >
        {refusal ? (
          <p role="alert" className="text-base">
            {refusal}
          </p>
        ) : (
          <p
            role="status"
            aria-busy={report?.phase === 'experiments'}
            className="text-base font-medium"
          >
            {report && hasRows
              ? headline(report)
              : 'Each failure is tried in a copy of your cluster, while visitors use the app.'}
            {previous && hasRows && (
              <span className="font-normal text-muted"> {beforeText(previous)}</span>
            )}
          </p>
        )}
        {report && <ReportTable report={report} previous={previous} />}
        <Footer />
      </div>
    </DialogFrame>
  )
}

function ReportTable({
  report,
  previous,
}: {
  readonly report: Report
  readonly previous: Report | undefined
}) {
  const outcomeBefore = (id: string) =>
    previous?.rows.find(({ experiment }) => experiment.id === id)?.outcome
  return (
    <>
      <table className="what-if-table">
        <thead>
          <tr>
            <th scope="col">What if</th>
            <th scope="col">Visitors</th>
            <th scope="col">Because</th>
            <th scope="col">
              <span className="sr-only">Watch</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {report.rows.map((row) => (
            <ReportRow
              key={row.experiment.id}
              row={row}
              report={report}
              before={outcomeBefore(row.experiment.id)}
            />
          ))}
        </tbody>
      </table>
      <ul className="mt-2 text-muted">
        {[...report.notes, `${visitText(report)} Each chart covers 10 minutes.`].map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </>
  )
}

/** Stays in view while the table scrolls: the progress, the accepted fixes, and the report's actions. */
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
