// Shows an experiment's run on the stage. It has the measured start and fault, but visits never thin out.
import type { Experiment, Report, ReportRow } from '#teaching/what-if/report'
import { FAST_SPEED } from '../commands/clock'
import type { Run } from '../session/owners/run'
import { timeOf } from '../session/owners/session'
import { endRewind, showHistory } from '../session/runs/rewind'
import { storyStore } from '../session/teaching/story-state'
import { openDialog } from '../session/view/ui-state'
import { whatIfStore } from '../session/work/what-if'

/** A longer outage plays at `FAST_SPEED`. */
const SHORT_OUTAGE_SECONDS = 60

/** The placements of an experiment share its id. */
export const watchIdOf = ({ id, placement }: Experiment): string => `${id} ${placement}`

/** Shows the cluster, paused, just before the experiment's fault. False if the replay was cancelled. */
export async function watch(
  run: Run,
  { start }: Report,
  { experiment }: ReportRow,
): Promise<boolean> {
  openDialog(run.page, undefined)
  storyStore(run.page).getState().close()
  const isShown = await showHistory(run, start)
  if (isShown) whatIfStore(run).setState({ watchedId: watchIdOf(experiment) })
  return isShown
}

/** Makes the fault. If the clock or the user has moved on, the experiment first returns to its start. */
export async function playFault(run: Run, report: Report, row: ReportRow): Promise<void> {
  const isAtStart = timeOf(run.shown) === report.start.time
  if (!isAtStart && !(await watch(run, report, row))) return
  const { outageSeconds = 0, findings = [] } = row.outcome ?? {}
  const longest = Math.max(outageSeconds, ...findings.map(({ seconds }) => seconds))
  const speed = longest > SHORT_OUTAGE_SECONDS ? FAST_SPEED : 1
  // A typed line is reported as failed, because it keeps running after its time limit of zero.
  await run.shown.engine.lab
    .command([...row.experiment.commands, { type: 'speed', speed }])
    .catch(() => [])
}

export function endWatch(run: Run): void {
  storyStore(run.page).getState().close()
  endRewind(run)
}
