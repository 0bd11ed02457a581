import type { RecordedRun } from '#engine/lab/runs/run'
import type { Page } from '../../session/owners/page'
import { switchRun } from '../../session/runs/switch-run'
import { claimNewRunId } from '../../session/runs/tab-run'
import { taskStore } from '../../session/runs/task'
import { leaveLesson } from '../track-lesson'
import { showResults } from './results'

/** Shows the end of a student's run on the stage, paused, with a button that returns to the table. */
export async function openStudentRun(page: Page, name: string, run: RecordedRun): Promise<void> {
  const { spec, inputs, time } = run
  const id = await claimNewRunId()
  leaveLesson(page)
  const note = `The run that ${name} handed in.`
  await switchRun(page.run, { spec, id, past: { inputs, time }, speed: 0, note })
  taskStore(page.run).setState({ action: { label: 'Show results', run: () => showResults(page) } })
}
