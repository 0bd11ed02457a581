// The recorder's state and actions. `src/teaching/lessons/recording` drafts the lesson.
import { stepsMax } from '#teaching/lessons/format/limits'
import { specForStart } from '#teaching/lessons/play/start'
import { draftLesson, type LessonDraft, rehearse } from '#teaching/lessons/recording/draft'
import {
  hasMarks,
  markRun,
  presetOf,
  type StepBoundary,
} from '#teaching/lessons/recording/recording'
import { storageKey } from '../../base/saved-data'
import { sessionItems } from '../../base/session-items'
import type { Page } from '../../session/owners/page'
import { pageStore } from '../../session/owners/stores'
import { announce } from '../../session/view/announce'
import { notify } from '../../session/view/ui-state'
import { recordingStore, storedMarks } from './recording-state'

interface LessonRecorderState {
  /** The end of the `Start`, and of each finished step. */
  readonly marks: readonly StepBoundary[]
  /** What the recorder waits for. Undefined while it waits for the teacher. */
  readonly activity?: string | undefined
  /** Undefined unless the steps are being tried in a new cluster. */
  readonly stopRehearsal?: (() => void) | undefined
  /** Why this cluster can't be recorded. Undefined if it can. */
  readonly obstacle?: string | undefined
  /** Undefined unless the teacher is choosing goals. */
  readonly draft?: LessonDraft | undefined
}

const noPreset =
  'A lesson starts from a preset, but this cluster has other settings. Choose a preset under New cluster, and set it up again.'
const otherRun =
  "This isn't the cluster that you were recording. Go back to it in Menu, Runs, or cancel the recording."
const settling = 'Letting the cluster settle…'

export const lessonRecorderStore = pageStore<LessonRecorderState>(() => ({ marks: readMarks() }))

function readMarks(): readonly StepBoundary[] {
  try {
    const marks: unknown = JSON.parse(storedMarks() ?? '[]')
    return Array.isArray(marks) ? marks : []
  } catch {
    // The record is damaged, so a new recording begins.
    return []
  }
}

function setMarks(page: Page, marks: readonly StepBoundary[]): void {
  lessonRecorderStore(page).setState({ marks })
  try {
    sessionItems.removeItem(storageKey('recording'))
    if (marks.length > 0) sessionItems.setItem(storageKey('recording'), JSON.stringify(marks))
  } catch {
    if (marks.length > 0)
      notify(page, "The browser can't store the recording. Don't reload.", 'bad')
  }
}

/** Runs an action of the recorder, unless the present cluster can't be recorded. */
async function whileRecordable(
  page: Page,
  activity: string,
  action: (marks: readonly StepBoundary[]) => Promise<void>,
): Promise<void> {
  const store = lessonRecorderStore(page)
  const { present } = page.run
  store.setState({ activity })
  try {
    await present.engine.lab.whenReady()
    const run = await present.engine.lab.run()
    const { marks } = store.getState()
    const obstacle = hasMarks(run, marks) ? (presetOf(run.spec) ? undefined : noPreset) : otherRun
    store.setState({ obstacle })
    if (!obstacle) await action(marks)
  } catch (error) {
    if (!present.ended.aborted) notify(page, `The recorder failed: ${String(error)}`, 'bad')
  }
  if (page.run.present === present) store.setState({ activity: undefined })
}

async function addMark(page: Page, marks: readonly StepBoundary[]): Promise<void> {
  setMarks(page, [...marks, await markRun(page.run.present.engine.lab)])
  announce(page, `Recording step ${marks.length + 1}.`)
}

/** Marks the end of the `Start`, or continues a recording that has begun in the present cluster. */
export const beginRecording = (page: Page): Promise<void> =>
  whileRecordable(page, 'Preparing…', async (marks) => {
    if (marks.length === 0) await addMark(page, marks)
  })

export const hasRoomForStep = (marks: readonly StepBoundary[]): boolean => marks.length < stepsMax

export const endStep = (page: Page): Promise<void> =>
  whileRecordable(page, settling, (marks) => addMark(page, marks))

/** Drafts the lesson. The last mark isn't stored, so that the teacher can go back to that step. */
export const finishRecording = (page: Page): Promise<void> =>
  whileRecordable(page, 'Trying your steps in a new cluster…', async (marks) => {
    const { lab } = page.run.present.engine
    const last = await markRun(lab)
    const draft = await draftLesson(lab, [...marks, last])
    if (draft.steps.length === 0)
      return notify(page, 'Nothing is recorded yet. Change something first.')
    const engine = page.startEngine(specForStart({ ...draft, moves: [], line: 1 }, 1), { speed: 0 })
    const store = lessonRecorderStore(page)
    const stopped = new Promise<undefined>((resolve) => {
      store.setState({ stopRehearsal: () => resolve(undefined) })
    })
    try {
      store.setState({ draft: await Promise.race([rehearse(engine.lab, draft), stopped]) })
    } finally {
      store.setState({ stopRehearsal: undefined })
      engine.close()
    }
  })

export function endRecording(page: Page): void {
  setMarks(page, [])
  lessonRecorderStore(page).setState({ draft: undefined, obstacle: undefined })
  recordingStore(page).setState({ isOn: false })
}
