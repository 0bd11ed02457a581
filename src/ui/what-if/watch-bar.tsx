import { Play, RotateCcw, Undo2 } from 'lucide-react'
import { placementsOf } from '#teaching/what-if/report'
import { outcomeText } from '#teaching/what-if/text/spot-text'
import { Button } from '../base/controls/button'
import { CloseButton } from '../base/controls/close-button'
import { useRun } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { openDialog } from '../session/view/ui-state'
import { reportStore } from './report-state'
import { endWatch, playFault, watchIdOf } from './watch'

const SENTENCES_MAX = 2

/** The controls of an experiment on the stage. */
export default function WatchBar({ id }: { readonly id: string }) {
  const run = useRun((run) => run)
  const report = reportStore.use((state) => state.report)
  const row = report?.rows
    .flatMap(placementsOf)
    .find(({ experiment }) => watchIdOf(experiment) === id)
  const since = report?.start.time ?? 0
  const hasBegun = useLab((state) => (state?.time ?? 0) > since, [since])
  return (
    <section aria-label="Experiment" data-testid="watch-bar" className="moment-bar flex-1000">
      <p role="status" className="min-w-60 flex-1">
        {row && <b>What if {row.experiment.title}? </b>}
        {row?.outcome && hasBegun
          ? `Measured: ${outcomeText({ ...row, outcome: row.outcome }, SENTENCES_MAX)}`
          : 'This is a copy. Your own cluster is paused.'}
      </p>
      {report && row && (
        <Button
          variant={hasBegun ? undefined : 'primary'}
          icon={hasBegun ? RotateCcw : Play}
          autoFocus
          onClick={() => playFault(run, report, row)}
        >
          {hasBegun ? 'Start again' : 'Start the failure'}
        </Button>
      )}
      <Button icon={Undo2} onClick={() => openDialog(run.page, 'what-if')}>
        Back to the report
      </Button>
      <CloseButton label="Close the copy" onClick={() => endWatch(run)} />
    </section>
  )
}
