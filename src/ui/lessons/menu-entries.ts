import { Circle, CircleCheck, GraduationCap, RotateCcw, X } from 'lucide-react'
import type { MenuEntry, MenuGroups } from '../base/controls/menu-button'
import { setDialog } from '../commands/dialog-state'
import type { Page } from '../session/owners/page'
import { findProof, proofsOf } from '../session/runs/proofs'
import { lessonStore, type OpenLesson, phaseOf } from '../session/teaching/open-lesson'
import { openDialog } from '../session/view/ui-state'
import { homeworkEntries } from './homework/homework-controls'
import { setSpeed } from './lesson-actions'
import { openLesson, openStep, restartLesson } from './opening'
import { progressIn } from './progress'
import { leaveLesson } from './track-lesson'

export function showAllLessons(page: Page): void {
  openDialog(page, 'learn')
}

/** The groups of the lesson's menu. */
export function lessonMenu(open: OpenLesson): MenuGroups {
  const { page } = open.session
  if (open.lesson.exam) return [homeworkEntries(page), leaveEntries(page)]
  return [stepEntries(open), homeworkEntries(page), exitEntries(open)].filter(
    (group) => group.length > 0,
  )
}

function stepEntries({ session, source, lesson, status }: OpenLesson): readonly MenuEntry[] {
  if (lesson.steps.length === 1) return []
  const { steps } = progressIn(session.page, source.id)
  const markOf = (step: number) => {
    if (findProof(source.id, step)) return ' (done)'
    return steps[step]?.isDone ? ' (not saved, solve again)' : ''
  }
  return lesson.steps.map(({ title }, step) => ({
    id: `step-${step + 1}`,
    label: `${step + 1}. ${title}${markOf(step)}`,
    icon: findProof(source.id, step) ? CircleCheck : Circle,
    isDisabled: step === status.step,
    run: () => void openStep(session.page, step),
  }))
}

function confirmRestart(open: OpenLesson): void {
  setDialog(open.session.page, {
    kind: 'confirm',
    title: 'Restart lesson?',
    text: "The steps that you finished are removed from your result. Your predictions and the hints you used stay recorded. This can't be undone.",
    submitLabel: 'Restart lesson',
    run: () => void restartLesson(open),
  })
}

const leaveEntries = (page: Page): readonly MenuEntry[] => [
  {
    id: 'all-lessons',
    label: 'All lessons…',
    icon: GraduationCap,
    run: () => showAllLessons(page),
  },
  { id: 'exit', label: 'Exit lesson', icon: X, run: () => exitLesson(page) },
]

function exitEntries(open: OpenLesson): readonly MenuEntry[] {
  const restart =
    proofsOf(open.source.id).length > 0
      ? { label: 'Restart lesson…', run: () => confirmRestart(open) }
      : { label: 'Restart lesson', run: () => void openLesson(open.session.page, open.source, 0) }
  return [{ id: 'restart', icon: RotateCcw, ...restart }, ...leaveEntries(open.session.page)]
}

/** Closes the lesson, and moves the keyboard focus out of its panel. */
export function exitLesson(page: Page): void {
  const { open } = lessonStore(page).getState()
  if (open && phaseOf(open) === 'question') void setSpeed(open.session, 1)
  leaveLesson(page)
  document.querySelector<HTMLElement>('[data-testid="learn"]')?.focus()
}
