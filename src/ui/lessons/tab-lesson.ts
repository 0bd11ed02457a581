// The open lesson in `sessionStorage`, from which a reloaded page continues it.
import { variantOf } from '#teaching/lessons/format/variant-number'
import { storageKey } from '../base/saved-data'
import { sessionItems } from '../base/session-items'
import {
  isExamRunning,
  type LessonSource,
  type OpenLesson,
  type StepView,
  type WayBack,
} from '../session/teaching/open-lesson'
import { countOf, fieldsOf } from './progress-format'

export interface TabLesson {
  readonly source: LessonSource
  /** Undefined if the lesson has no `Vary`. */
  readonly variant: number | undefined
  readonly step: number
  readonly view: StepView
  readonly wayBack?: WayBack | undefined
}

/** Stores the open lesson, or removes it if `open` is undefined. */
export function writeTabLesson(open: OpenLesson | undefined, wayBack?: WayBack): void {
  try {
    const record = open && { ...tabLessonOf(open), wayBack, isExamRunning: isExamRunning(open) }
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

function parseSource(json: unknown): LessonSource | undefined {
  const { id, text } = fieldsOf(json)
  return typeof id === 'string' && typeof text === 'string' ? { id, text } : undefined
}

function parseWayBack(json: unknown): WayBack | undefined {
  const { runId, source, editor } = fieldsOf(json)
  if (typeof runId !== 'string') return undefined
  const { tabs, active } = fieldsOf(editor)
  return {
    runId,
    source: parseSource(source),
    editor: Array.isArray(tabs) ? { tabs, active } : undefined,
  }
}

function parseTabLesson(json: unknown): TabLesson | undefined {
  const { source: storedSource, variant, step, view, wayBack } = fieldsOf(json)
  const { answer, hintsShown, isSolutionShown, openedFiles } = fieldsOf(view)
  const source = parseSource(storedSource)
  if (!source) return undefined
  return {
    source,
    wayBack: parseWayBack(wayBack),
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
