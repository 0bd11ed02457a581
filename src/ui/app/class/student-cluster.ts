// Shows a copy of a student's cluster on the teacher's stage, as a rewind. The teacher's own run waits.

import { commandsIn, type TypedCommand } from '#engine/lab/runs/run-contents'
import { parseRun } from '#engine/lab/runs/run-file'
import type { Student } from '#teaching/live-class/state'
import { returnToPresent } from '../../lessons/lesson-actions'
import { openLesson } from '../../lessons/opening'
import { leaveLesson } from '../../lessons/track-lesson'
import { parseSharedPage, type SharedPage } from '../../runs/shared-page'
import type { ExampleRequest } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { runStore } from '../../session/owners/stores'
import { showHistory } from '../../session/runs/rewind'
import { ENGINE_VERSION } from '../../session/runs/tab-run'
import { exampleStore, leaveExample } from '../../session/teaching/open-example'
import { type LessonSource, lessonStore } from '../../session/teaching/open-lesson'
import { openDialog, select } from '../../session/view/ui-state'
import { viewStore } from '../../session/view/view-settings'
import { teacherOf } from './teacher'
import { type Teaching, teachingStore } from './teaching'

/** An example that the teacher has left for a student's cluster. */
interface LeftExample extends Pick<Teaching, 'broughtExample'> {
  readonly request: ExampleRequest
}

interface StudentCluster {
  /** Undefined while the stage shows the teacher's own cluster. */
  readonly student?: Student
  readonly commands?: readonly TypedCommand[]
  /** The student's task and tabs. */
  readonly shared?: SharedPage
  /** The editor has the teacher's files, so it closes during the rewind. */
  readonly wasEditorOpen?: boolean
  /** The teacher's lesson, which would direct the stage. It opens again after the rewind. */
  readonly lesson?: LessonSource | undefined
  /** The teacher's example. After the rewind, it plays again from the beginning of its step. */
  readonly example?: LeftExample | undefined
}

export const studentClusterStore = runStore<StudentCluster>(
  () => ({}),
  (store, run) =>
    run.subscribe(() => {
      const { student, lesson, example, wasEditorOpen } = store.getState()
      if (run.isRewind || !student) return
      store.setState({}, true)
      select(run.page, undefined)
      if (wasEditorOpen) viewStore(run.page).setState({ editorOpen: true })
      void reopen(run.page, { example, lesson })
    }),
)

/** Undefined if the teacher is in no example. */
function shownExample(page: Page): LeftExample | undefined {
  const open = exampleStore(page).getState().shown?.step
  if (!open) return undefined
  const request = {
    source: open.source,
    step: open.status.step,
    skipsIntro: open.slide !== 'intro',
  }
  return { request, broughtExample: teachingStore(page).getState().broughtExample }
}

/** Opens what the teacher had before the student's cluster, unless another lesson is opening. */
async function reopen(page: Page, { example, lesson }: StudentCluster): Promise<void> {
  if (lessonStore(page).getState().opening) return
  // The example comes first, so that presenter mode doesn't ask the lesson's question meanwhile.
  if (example) {
    await page.features.playExample?.(example.request)
    const { broughtExample } = example
    if (exampleStore(page).getState().shown) teachingStore(page).setState({ broughtExample })
  }
  const { open, opening } = lessonStore(page).getState()
  if (lesson && !open && !opening) await openLesson(page, lesson)
}

/** Returns an error for the teacher. Undefined on success, and if the teacher cancels. */
export async function openStudentCluster(
  from: Page,
  student: Student,
  signal: AbortSignal,
): Promise<string | undefined> {
  const text = await teacherOf(from).requestFile(student.id)
  if (signal.aborted) return undefined
  if (text === undefined) return "The student's page didn't send its cluster. Try again."
  const parsed = parseRun(text, ENGINE_VERSION)
  if (!parsed.ok) return `The student's run can't be opened: ${parsed.error}.`
  const { engine, spec, inputs, time } = parsed.run
  if (engine !== ENGINE_VERSION) {
    return 'The student has another version of Kubarium. Both of you should reload the page.'
  }
  const leftExample = shownExample(from)
  const page = leaveExample(from)
  const { run } = page
  const store = studentClusterStore(run)
  if (!store.getState().student) await returnToPresent(page)
  openDialog(page, undefined)
  if (!(await showHistory(run, { foreignSpec: spec, inputs, time }))) {
    await reopen(page, { example: leftExample })
    return undefined
  }
  const example = leftExample ?? store.getState().example
  const lesson = lessonStore(page).getState().open?.source ?? store.getState().lesson
  leaveLesson(page)
  select(page, undefined)
  const { wasEditorOpen = viewStore(page).getState().editorOpen } = store.getState()
  viewStore(page).setState({ editorOpen: false })
  const shared = parseSharedPage(parsed.run)
  const commands = commandsIn(parsed.run)
  store.setState({ student, commands, shared, wasEditorOpen, lesson, example })
  return undefined
}
