// Opens the panels that a step needs. The user's own changes stay until the next step.

import { isGesture, movesOf } from '#teaching/lessons/format/moves'
import { belowThreeColumns, small } from '../base/window-width'
import { findIdleShell } from '../commands/shell/shell-keyboard'
import { shellStore } from '../commands/shell/shell-state'
import {
  lessonStore,
  type OpenLesson,
  phaseOf,
  stepOf,
  updateOpenLesson,
} from '../session/teaching/open-lesson'
import { raisePanel, showManifest } from '../session/view/panel-order'
import { presenterStore } from '../session/view/presenter-mode'
import { lessonFileNames, openStepFiles } from './lesson-files'
import { workOf } from './step-work'

/** Call it when a step opens, and again when its question is answered. */
export function arrangeStep(open: OpenLesson): void {
  const { session, lesson, status } = open
  const { page } = session
  if (lesson.exam) return
  openStepFiles(open)
  const { file, needsTyping, needsTerminal } = workOf(
    lesson,
    status.step,
    phaseOf(open) === 'question',
  )
  updateOpenLesson(page, { needsTyping, needsEditor: file !== undefined })
  const hasFile = page.editor.putFirst(lessonFileNames(lesson), file)
  if (file !== undefined && !hasFile) void openEarlierFile(open, file)
  // A slide and the bottom sheet have layouts of their own.
  if (presenterStore(page).getState().on || small.matches() || phaseOf(open) === 'done') return
  if (hasFile && !belowThreeColumns.matches()) showManifest(page)
  else raisePanel(page, 'lesson')
  const shell = shellStore(session).getState()
  if (needsTerminal && !shell.isOpen) shell.showWithoutFocus(findIdleShell(session))
  // An open terminal would take room from the stage.
  const moves = movesOf(stepOf(open).instructions)
  if (moves.length > 0 && moves.every(isGesture)) shell.hide()
}

/** After a link to a later step, an earlier step's file is only in the home directory. */
async function openEarlierFile({ session, status }: OpenLesson, name: string): Promise<void> {
  const { page, engine } = session
  const file = await engine.lab.inspect({ kind: 'fileText', path: name }).catch(() => undefined)
  const { open } = lessonStore(page).getState()
  if (open?.session !== session || open.status.step !== status.step) return
  if (file?.kind !== 'fileText' || file.text === undefined) return
  if (page.editor.provideFile(name, file.text)) arrangeStep(open)
}
