import { Download } from 'lucide-react'
import { useMemo } from 'react'
import { resultRows, resultsCsv } from '#teaching/lessons/results/result-rows'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { downloadText } from '../../base/sharing/download'
import { formatCount } from '../../base/words'
import { usePage } from '../../session/owners/contexts'
import { FileButton } from './file-button'
import { fileNameOf } from './file-name'
import { closeDialog } from './homework-dialog'
import { addResults, cancelReplays, clearResults, resultsStore } from './results'
import { ResultsTable } from './results-table'

const byName = new Intl.Collator(undefined, { numeric: true }).compare

/** The dialog in which a teacher verifies the results that students handed in. */
export function ResultsDialog() {
  const page = usePage()
  const { copy, checked, pending } = resultsStore.use()
  const rows = useMemo(
    () =>
      (copy ? resultRows(copy.lesson, checked) : []).toSorted((a, b) =>
        byName(`${a.name} ${a.fileName}`.trim(), `${b.name} ${b.fileName}`.trim()),
      ),
    [copy, checked],
  )
  if (!copy) return null
  const { lesson } = copy
  const exportCsv = () =>
    downloadText(fileNameOf([lesson.title, 'results'], 'csv'), resultsCsv(lesson, rows), 'text/csv')
  const verified = rows.filter(({ scores }) => scores).length
  return (
    <DialogFrame title={`Results: ${lesson.title}`} wide="full" onClose={() => closeDialog(page)}>
      <div className="grid grid-cols-[minmax(0,1fr)] gap-4 text-sm" data-testid="results">
        <p className="text-muted">
          Drop the result files here. Each is replayed and judged by the checks in your copy of the
          lesson. That proves that the actions solve the steps, but not who typed them.
        </p>
        <div className="flex flex-wrap items-center gap-2">
          <FileButton
            accept=".json"
            testId="result-files"
            className="btn btn-primary"
            isMultiple
            onFiles={(files) => addResults(page, files)}
          >
            Add results…
          </FileButton>
          {rows.length > 0 && (
            <>
              <Button disabled={pending.length > 0} onClick={exportCsv}>
                <Download size={15} aria-hidden /> Export CSV
              </Button>
              <Button onClick={() => clearResults(page)}>Clear</Button>
            </>
          )}
          <span className="flex-1" />
          {pending.length > 0 && <ReplayProgress done={rows.length} left={pending.length} />}
          {pending.length === 0 && rows.length > 0 && (
            <span className="text-muted" data-testid="results-summary">
              {verified} of {formatCount(rows.length, 'result')} verified
            </span>
          )}
        </div>
        {rows.length > 0 && <ResultsTable rows={rows} />}
      </div>
    </DialogFrame>
  )
}

function ReplayProgress({ done, left }: { readonly done: number; readonly left: number }) {
  const page = usePage()
  return (
    <>
      <span className="text-muted tabular-nums">Replaying, {formatCount(left, 'file')} left</span>
      <progress className="w-32" aria-label="Results checked" max={done + left} value={done} />
      <Button onClick={() => cancelReplays(page)}>Cancel</Button>
    </>
  )
}
