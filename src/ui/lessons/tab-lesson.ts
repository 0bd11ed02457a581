// The open lesson in `sessionStorage`, from which a reloaded page continues it.
import { variantOf } from '../../lessons/format/variant-number'
import { storageKey } from '../base/saved-data'
import { sessionItems } from '../base/session-items'
import {
  isExamRunning,
  type LessonSource,
  type OpenLesson,
  type StepView,
} from '../session/teaching/open-lesson'
import { countOf, fieldsOf } from './progress-format'

export interface TabLesson {
  readonly source: LessonSource
  /** Undefined if the lesson has no `Vary`. */
  readonly variant: number | undefined
  readonly step: number
  readonly view: StepView
}

/** Stores the open lesson, or removes it if `open` is undefined. */
export function writeTabLesson(open: OpenLesson | undefined): void {
  try {
    const record = open && { ...tabLessonOf(open), isExamRunning: isExamRunning(open) }
    if (record) sessionItems.setItem(storageKey('lesson'), JSON.stringify(record))
    else sessionItems.removeItem(storageKey('lesson'))
  } catch {
    // Storage is full or blocked, so the lesson won't continue after a reload.
  }
}

function tabLessonOf(open: OpenLesson): TabLesson {
  const { source, status, answer, hintsShown, isSolutionShown, openedFiles } = open
  const view = { answer, hintsShown, isSolutionShown, openedFiles }
  return { source, variant: open.lesson.variant?.number, step: status.step, view }
}

/** Undefined if the tab has no lesson, or its record is damaged. */
export function readTabLesson(): TabLesson | undefined {
  try {
    return parseTabLesson(JSON.parse(sessionItems.getItem(storageKey('lesson')) ?? 'null'))
  } catch {
    return undefined
  }
}

function parseTabLesson(json: unknown): TabLesson | undefined {
  const { source, variant, step, view } = fieldsOf(json)
  const { id, text } = fieldsOf(source)
  const { answer, hintsShown, isSolutionShown, openedFiles } = fieldsOf(view)
  if (typeof id !== 'string' || typeof text !== 'string') return undefined
  return {
    source: { id, text },
    variant: variantOf(variant),
    step: countOf(step) ?? 0,
    view: {
      answer: answer === 'skipped' ? answer : countOf(answer),
      hintsShown: countOf(hintsShown) ?? 0,
      isSolutionShown: isSolutionShown === true,
      openedFiles: Array.isArray(openedFiles) ? openedFiles.filter(Number.isInteger) : [],
    },
  }
}
