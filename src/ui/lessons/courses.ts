// The built-in courses as Learn lists them, and the ways to pick a lesson from them.
import {
  type Course as CatalogCourse,
  type CatalogLesson,
  courses as catalog,
} from '#teaching/lessons/catalog'
import type { Page } from '../session/owners/page'
import { lessonStore } from '../session/teaching/open-lesson'
import { openLesson } from './opening'
import { progressStore } from './progress'
import { challengesToDraw, isFinished } from './suggestions'
import { OpeningTask } from './switch-run'

export interface ListedCourse extends CatalogCourse {
  /** The title for the narrow line above a lesson. */
  readonly shortTitle: string
}

export const courses: readonly ListedCourse[] = catalog.map((course) => ({
  ...course,
  shortTitle: course.id === 'basics' ? 'The basics' : course.title,
}))

export function lessonsOf(kind: ListedCourse['kind']): readonly CatalogLesson[] {
  return courses.flatMap((course) => (course.kind === kind ? course.lessons : []))
}

/** The order in which Next leads through the courses. It never opens an exam. */
const sequence = [...lessonsOf('lesson'), ...lessonsOf('challenge')]

interface CoursePosition {
  readonly course: ListedCourse
  readonly index: number
  /** The following lesson, which may be in the next course. Undefined after the last one. */
  readonly next: CatalogLesson | undefined
}

/** Undefined for a teacher's own lesson. */
export function coursePositionOf(id: string): CoursePosition | undefined {
  const hasId = (lesson: CatalogLesson) => lesson.id === id
  const course = courses.find(({ lessons }) => lessons.some(hasId))
  const next = course?.kind === 'exam' ? undefined : sequence[sequence.findIndex(hasId) + 1]
  return course && { course, index: course.lessons.findIndex(hasId), next }
}

/** Downloads a lesson, and opens it like `openLesson`. */
export async function openBuiltInLesson(
  page: Page,
  lesson: CatalogLesson,
  step?: number,
): Promise<void> {
  const text = await new OpeningTask(page, lesson.title).waitForDownload(lesson.loadText())
  if (text !== undefined) await openLesson(page, { id: lesson.id, text }, step)
}

/** Without an id, opens the first lesson. */
export function openCourseLesson(page: Page, id = sequence[0]?.id): void {
  const lesson = sequence.find((one) => one.id === id)
  if (lesson) void openBuiltInLesson(page, lesson)
}

export function openNextLesson(page: Page, id: string): void {
  const next = coursePositionOf(id)?.next
  if (next) void openBuiltInLesson(page, next)
}

export function openRandomChallenge(page: Page): void {
  const progress = progressStore(page).getState()
  const all = lessonsOf('challenge')
  const challenges = challengesToDraw(all, progress, lessonStore(page).getState().open?.source.id)
  const drawn = challenges[Math.floor(Math.random() * challenges.length)]
  // A solved challenge starts again, because its stored run is already repaired.
  if (drawn) void openBuiltInLesson(page, drawn, isFinished(drawn, progress) ? 0 : undefined)
}
