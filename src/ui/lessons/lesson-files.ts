// Opens a lesson's file blocks as editor tabs. The terminal writes tabs to disk before each command.

import { changesBetween } from '#engine/std/diff'
import type { Lesson, LessonFile } from '#teaching/lessons/format/lesson'
import { filesOf, stepFiles } from '#teaching/lessons/format/moves'
import { readTabFiles } from '../commands/shell/tab-files'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import {
  lessonStore,
  type OpenLesson,
  phaseOf,
  stepOf,
  updateOpenLesson,
} from '../session/teaching/open-lesson'
import { notify } from '../session/view/ui-state'

/**
 * Opens a file block as a tab, once in each step, so that the user's edits stay. Returns false if the
 * editor has no room.
 */
export function openFile(page: Page, { name, text, line }: LessonFile): boolean {
  const { open } = lessonStore(page).getState()
  if (!open) return false
  const { openedFiles, lesson } = open
  const hasTab = page.editor.files().some((tab) => tab.name === name)
  if (hasTab && openedFiles.includes(line)) return true
  const before = allFiles(lesson).findLast((file) => file.name === name && file.line < line)
  if (!page.editor.provideFile(name, text, { line: editedLine(before?.text ?? text, text) })) {
    notify(page, `Too many tabs are open. Close one of them to open ${name}.`, 'bad')
    return false
  }
  const versions = allFiles(lesson).flatMap((file) => (file.name === name ? file.line : []))
  const others = openedFiles.filter((other) => !versions.includes(other))
  updateOpenLesson(page, { openedFiles: [...others, line] })
  return true
}

/**
 * Returns the first line of the last edit, or 1 without one. An edit further up may only repeat what
 * an earlier step did by a command, such as scaling.
 */
function editedLine(before: string, after: string): number {
  const edits = changesBetween(before.split('\n'), after.split('\n'))
  return (edits.at(-1)?.second[0] ?? 0) + 1
}

/** Opens the first version of each file that the step shows so far. */
export function openStepFiles(open: OpenLesson): void {
  if (open.lesson.exam) return
  const step = stepOf(open)
  const files = stepFiles(phaseOf(open) === 'question' ? { ...step, instructions: [] } : step)
  for (const file of files) {
    if (files.find(({ name }) => name === file.name) === file) openFile(open.session.page, file)
  }
}

/**
 * Replaces the tabs that have the name of a file which the lesson's setup wrote. Otherwise the next
 * command would overwrite that file with the tab's text. A file that the lesson only ever provides
 * blank is the learner's own: its tab stays if it has all lines of the file, and grows if the file has
 * all lines of the tab.
 */
export async function replaceShadowingTabs(session: Session, lesson: Lesson): Promise<void> {
  const { editor } = session.page
  for (const { name, text } of await readTabFiles(session)) {
    const tab = editor.files().find((one) => one.name === name)
    if (text === undefined || !tab) continue
    const isOwn = isOnlyBlank(lesson, name)
    if (isOwn && hasLinesOf(tab.text, text)) continue
    if (isOwn && hasLinesOf(text, tab.text)) editor.writeFile(name, text)
    else editor.provideFile(name, text)
  }
}

function isOnlyBlank(lesson: Lesson, name: string): boolean {
  const versions = allFiles(lesson).filter((file) => file.name === name)
  return versions.length > 0 && versions.every(({ text }) => text.trim() === '')
}

/** The order of the lines doesn't count, and neither do empty lines and separators of documents. */
function hasLinesOf(whole: string, part: string): boolean {
  const lines = new Set(['', '---', ...whole.split('\n')])
  return part.split('\n').every((line) => lines.has(line))
}

/** Closes the tabs of a lesson's files that the user hasn't edited. */
export function closeFiles(page: Page, lesson: Lesson): void {
  for (const { name, text } of allFiles(lesson)) page.editor.withdrawFile(name, text)
}

function allFiles({ steps }: Lesson): readonly LessonFile[] {
  return steps.flatMap((step) => [
    ...stepFiles(step),
    ...filesOf([...step.hints.flat(), ...(step.solutions[0] ?? [])]),
  ])
}

export const lessonFileNames = (lesson: Lesson): readonly string[] => [
  ...new Set(allFiles(lesson).map(({ name }) => name)),
]
