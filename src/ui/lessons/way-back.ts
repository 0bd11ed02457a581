// Opens a lesson's step as the answer to a question, and returns to where the user asked it.
import type { Page } from '../session/owners/page'
import { switchRun } from '../session/runs/switch-run'
import { claimStoredRun } from '../session/runs/tab-run'
import { lessonStore } from '../session/teaching/open-lesson'
import { notify } from '../session/view/ui-state'
import { openLessonLink } from './homework/open-link'
import { openLesson } from './opening'
import { leaveLesson } from './track-lesson'

/** `link` is a lesson's id with its step. After several answers, the way back leads to the first question. */
export async function openStepAsAnswer(page: Page, link: string): Promise<void> {
  const { run } = page
  const { open, wayBack: earlier } = lessonStore(page).getState()
  const runId = run.start.id
  const editor = await page.editor.takeSnapshot()
  const wayBack =
    earlier ?? (runId === undefined ? undefined : { runId, source: open?.source, editor })
  await openLessonLink(page, `#lesson=${link}`)
  const opened = lessonStore(page).getState().open
  if (!opened || page.run === run) return
  // A step of the lesson that the user came from replaces that run.
  const isBack = opened.source.id === wayBack?.source?.id
  lessonStore(page).setState({ wayBack: isBack ? undefined : wayBack })
}

/** Resumes the run and the lesson in which the user asked, with the tabs that were open then. */
export async function goBack(page: Page): Promise<void> {
  const { run } = page
  const { wayBack } = lessonStore(page).getState()
  if (!wayBack) return
  lessonStore(page).setState({ wayBack: undefined })
  const restoreTabs = () => wayBack.editor && page.editor.restoreSnapshot(wayBack.editor)
  if (wayBack.source) {
    // Opening a lesson provides its files again, so the tabs come afterwards.
    await openLesson(page, wayBack.source)
    if (page.run !== run) await restoreTabs()
    return
  }
  const next = await claimStoredRun(wayBack.runId).catch(() => undefined)
  if (!next) return notify(page, 'Your cluster is open in another tab, or was deleted.', 'bad')
  leaveLesson(page)
  await restoreTabs()
  await switchRun(page.run, next)
}
