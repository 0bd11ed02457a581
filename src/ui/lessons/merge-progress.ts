import { jsonEqual } from '#engine/std/json-equal'
import {
  betterScore,
  type LessonProgress,
  lessonProgressOf,
  mergeAttempts,
  mergeStep,
  noStepProgress,
  type StoredProgress,
} from './progress-format'

/** Combines the changes that this page and another tab have each made to `base`. */
export function mergeProgress(
  base: StoredProgress,
  own: StoredProgress,
  theirs: StoredProgress,
): StoredProgress {
  const changed = Object.entries(own.lessons).flatMap(([id, lesson]) => {
    const [before, other] = [lessonProgressOf(base, id), lessonProgressOf(theirs, id)]
    if (jsonEqual(lesson, before)) return []
    return [[id, jsonEqual(other, before) ? lesson : mergeLesson(lesson, other)] as const]
  })
  const lessons = { ...theirs.lessons, ...Object.fromEntries(changed) }
  return { ...own, variant: own.variant ?? theirs.variant, lessons }
}

function mergeLesson(own: LessonProgress, theirs: LessonProgress): LessonProgress {
  const steps = { ...theirs.steps }
  for (const [step, progress] of Object.entries(own.steps))
    steps[Number(step)] = mergeStep(steps[Number(step)] ?? noStepProgress, progress)
  return {
    ...own,
    steps,
    runs: { ...theirs.runs, ...own.runs },
    attempts: mergeAttempts(own.attempts, theirs.attempts),
    roundAttempts: mergeAttempts(own.roundAttempts, theirs.roundAttempts),
    score: betterScore(own.score, theirs.score),
  }
}
