import { percentOf } from '#teaching/lessons/exam/score'
import type { Lesson } from '#teaching/lessons/format/lesson'
import type { LessonProgress } from '../progress-format'
import type { CmiValues, Lms } from './lms'

/** The score in percent. Undefined until a step is done, or a timed exam is judged. */
function scoreOf({ exam, steps }: Lesson, progress: LessonProgress): number | undefined {
  const { score } = progress
  if (exam) return score?.isTimed ? percentOf(score) : undefined
  // A step without goals is done as soon as it opens, so it counts only if no step has any.
  const withGoals = steps.filter(({ goals }) => goals.length > 0)
  const graded = withGoals.length > 0 ? withGoals : steps
  const done = graded.filter((step) => progress.steps[steps.indexOf(step)]?.isDone)
  return done.length > 0 ? (100 * done.length) / graded.length : undefined
}

/** The status and score to report. Neither falls below what the LMS has. */
export function gradeOf(lesson: Lesson, progress: LessonProgress, get: Lms['get']): CmiValues {
  if (get('cmi.core.credit') === 'no-credit') return {}
  const percent = scoreOf(lesson, progress)
  const isComplete = lesson.exam ? percent !== undefined : percent === 100
  const raw = Math.max(Math.round(percent ?? 0), Number(get('cmi.core.score.raw')) || 0)
  const passMark = get('cmi.student_data.mastery_score')
  const outcome = passMark === '' ? 'completed' : raw >= Number(passMark) ? 'passed' : 'failed'
  const wasComplete = ['completed', 'passed'].includes(get('cmi.core.lesson_status'))
  const status = { 'cmi.core.lesson_status': isComplete || wasComplete ? outcome : 'incomplete' }
  const range = { 'cmi.core.score.min': '0', 'cmi.core.score.max': '100' }
  return percent === undefined ? status : { ...range, 'cmi.core.score.raw': `${raw}`, ...status }
}
