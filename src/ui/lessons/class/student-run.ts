import type { Run } from '../../../lab/run'
import { useCurrentRun } from '../../session/runs/current-run'
import { claimNewRunId } from '../../session/runs/tab-run'
import { useTask } from '../../session/runs/task'
import { leaveLesson } from '../track-lesson'
import { showResults } from './results'

/** Shows the end of a student's run on the stage, paused, with a button that returns to the table. */
export async function openStudentRun(name: string, run: Run): Promise<void> {
  const { spec, inputs, time } = run
  const id = await claimNewRunId()
  leaveLesson()
  const note = `The run that ${name} handed in.`
  await useCurrentRun
    .getState()
    .run?.switchRun({ spec, id, past: { inputs, time }, speed: 0, note })
  useTask.setState({ action: { label: 'Show results', run: () => showResults() } })
}
