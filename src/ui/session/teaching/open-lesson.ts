// The state of the page's lesson. The Lesson tab, the spoilers and the stage's direction are computed
// from it. Only `ui/lessons` changes it.

import type { StepStatus } from '#engine/lab/lessons/lesson-step'
import type { Lesson, Problem, Step } from '#teaching/lessons/format/lesson'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { isEmbedded } from '../../base/modes/embedded'
import { storageInBrowser } from '../../base/page-storage'
import { storageKey } from '../../base/saved-data'
import type { TabsSnapshot } from '../owners/features'
import type { Page } from '../owners/page'
import type { Session } from '../owners/session'
import { pageStore } from '../owners/stores'

export interface LessonSource {
  /** A built-in lesson's id, or the id that `ownLesson` derives from the text. */
  readonly id: string
  /** The lesson's Markdown file. */
  readonly text: string
  /** Whether an exam can be started only once. Undefined keeps the rule that the progress has. */
  readonly allowsOneAttempt?: boolean | undefined
}

/** The position of the choice that the user predicted, or that the user skipped the question. */
export type PredictedChoice = number | 'skipped'

/**
 * A part of a presented step. Only an example has an `intro`, before its first step. `task` has the question or the
 * instructions, `run` the commands while they play and after it, and `answer` the outcome with its rule.
 */
export type Slide = 'intro' | 'task' | 'run' | 'answer'

/** What the user has answered and revealed since the step began. */
export interface StepView {
  /** Undefined while the question is open, and in a step without one. */
  readonly answer?: PredictedChoice | undefined
  readonly hintsShown: number
  readonly isSolutionShown: boolean
  /** The lines of the file blocks that have opened as tabs, which the user may have edited since. */
  readonly openedFiles: readonly number[]
  /** Whether the script that the user ran last is followed by another. */
  readonly hasScriptsLeft?: boolean
  /** The slide that the user has gone to. Undefined means `task`. */
  readonly slide?: Slide | undefined
}

export const newStepView: StepView = {
  answer: undefined,
  hintsShown: 0,
  isSolutionShown: false,
  openedFiles: [],
  hasScriptsLeft: false,
  slide: undefined,
}

export interface OpenLesson extends StepView {
  readonly source: LessonSource
  readonly lesson: Lesson
  /** The present of the lesson's run. */
  readonly session: Session
  /** The step's status in the present, even while the user views an earlier moment. */
  readonly status: StepStatus
  /** Whether the step's layout is for a user who has to think of commands. */
  readonly needsTyping?: boolean
  /** Whether the user has to read or write a file in the open step. */
  readonly needsEditor?: boolean
}

/** A step whose cluster is being set up in the background. */
export interface Opening {
  readonly title: string
  /** How much of the setup is done, from 0 to 1. */
  readonly fraction: number
  cancel(): void
}

/** The problems of a lesson's file or setup, or else a download that failed. */
export interface OpeningFailure {
  readonly title: string
  readonly problems: readonly Problem[]
}

/** Where the user was when a search's answer or an example's link opened a lesson. */
export interface WayBack {
  readonly runId: string
  /** Undefined if that run had no lesson. */
  readonly source?: LessonSource | undefined
  /** Undefined in a record of version 1.4. */
  readonly editor?: TabsSnapshot | undefined
}

export interface LessonState {
  /** Undefined if no lesson is open. It stays set while another step or lesson is opening. */
  readonly open?: OpenLesson | undefined
  readonly opening?: Opening | undefined
  /** Why the latest lesson or step didn't open. Undefined once the user has dismissed it. */
  readonly failure?: OpeningFailure | undefined
  readonly wayBack?: WayBack | undefined
  /** What is being continued, as after a reload. Undefined once its opening has ended. */
  readonly restoring?: 'lesson' | 'exam' | undefined
}

/** What the browser tab showed before a reload. Undefined if it has no record, or a damaged one. */
export function storedLessonType({ session } = storageInBrowser): LessonState['restoring'] {
  try {
    const stored = !isEmbedded && JSON.parse(session.getItem(storageKey('lesson')) ?? 'null')
    if (!stored) return undefined
    return stored.isExamRunning ? 'exam' : 'lesson'
  } catch {
    return undefined
  }
}

export const lessonStore = pageStore<LessonState>((_set, _get, page) => ({
  restoring: storedLessonType(page.storage),
}))

export function updateOpenLesson(page: Page, changes: Partial<OpenLesson>): void {
  lessonStore(page).setState(({ open }) => ({ open: open && { ...open, ...changes } }))
}

export function stepOf({ lesson, status }: Pick<OpenLesson, 'lesson' | 'status'>): Step {
  return lesson.steps[status.step]!
}

export function phaseOf(
  open: Pick<OpenLesson, 'lesson' | 'status' | 'answer'>,
): 'question' | 'doing' | 'done' {
  if (open.status.doneAt !== undefined) return 'done'
  return stepOf(open).prediction && open.answer === undefined ? 'question' : 'doing'
}

/** Whether the lesson is an exam that hasn't been judged. */
export function isExamRunning({ lesson, status }: OpenLesson): boolean {
  return lesson.exam !== undefined && status.doneAt === undefined
}

/** Whether a challenge is unsolved, and the user has taken no hint. */
export function isDiagnosing(open: OpenLesson): boolean {
  const { lesson, status, hintsShown, isSolutionShown } = open
  // A step without goals is done at once, but solves nothing.
  const isBriefing = stepOf(open).goals.length === 0 && status.step < lesson.steps.length - 1
  const isUnsolved = phaseOf(open) !== 'done' || isBriefing
  return lesson.isChallenge && isUnsolved && hintsShown === 0 && !isSolutionShown
}

/** Whether the step has a `Solution` section. In homework, that section is empty. */
export function hasSolution(open: OpenLesson): boolean {
  return Boolean(stepOf(open).solutions[0]?.length)
}

export function hasBriefNarrator(open: OpenLesson): boolean {
  if (hasTrait(open.lesson, 'briefNarrator')) return true
  const { show, whyShow = show } = stepOf(open)
  return (phaseOf(open) === 'done' ? whyShow : show)?.narrator === 'brief'
}
