// Chooses the lesson or challenge that the page offers next.
import { findRevision } from '#teaching/lessons/revisions'
import { type LessonProgress, lessonProgressOf, type StoredProgress } from './progress-format'

interface Candidate {
  readonly id: string
  readonly stepCount: number
}

export function countStepsDone(lesson: Candidate, progress: StoredProgress): number {
  return Object.entries(lessonProgressOf(progress, lesson.id).steps).filter(
    ([step, { isDone }]) => isDone && Number(step) < lesson.stepCount,
  ).length
}

/** Whether all steps of the progress's revision are done. False for a teacher's own lesson. */
export function hasFinishedRevision(id: string, { revision, steps }: LessonProgress): boolean {
  const length = findRevision(id, revision)?.stepCount ?? 0
  return length > 0 && Array.from({ length }).every((_, step) => steps[step]?.isDone)
}

/** A finished lesson stays finished when it gains a step. An exam is finished once it has a score. */
export function isFinished(lesson: Candidate, progress: StoredProgress): boolean {
  const done = countStepsDone(lesson, progress)
  const { id } = lesson
  if (done === 0) return lessonProgressOf(progress, id).score !== undefined
  return done === lesson.stepCount || hasFinishedRevision(id, lessonProgressOf(progress, id))
}

/**
 * The first unfinished lesson, counting from the open one, or else from the one that the user began
 * last. Undefined if all are finished.
 */
export function suggestLesson<T extends Candidate>(
  lessons: readonly T[],
  progress: StoredProgress,
  openId: string | undefined,
): T | undefined {
  const from = [...Object.keys(progress.lessons), openId]
    .map((id) => lessons.findIndex((lesson) => lesson.id === id))
    .findLast((index) => index >= 0)
  const ordered = [...lessons.slice(from), ...lessons]
  return ordered.find((lesson) => !isFinished(lesson, progress))
}

/** The challenges to draw from: not the open one, and only unsolved ones while there are any. */
export function challengesToDraw<T extends Candidate>(
  challenges: readonly T[],
  progress: StoredProgress,
  openId: string | undefined,
): readonly T[] {
  const others = challenges.filter(({ id }) => id !== openId)
  const unsolved = others.filter((challenge) => !isFinished(challenge, progress))
  return [unsolved, others].find((list) => list.length > 0) ?? challenges
}
