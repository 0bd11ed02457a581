import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { textForStudents } from '#teaching/lessons/format/without-solutions'
import { formatCount } from '../../base/words'
import type { LessonSource } from '../../session/teaching/open-lesson'
import { loadBuiltInLesson, ownLesson } from '../sources'
import { decodeLessonHash } from './lesson-link'

/** How much of an unknown id a message repeats, in characters. */
const ID_SHOWN_MAX = 40

/** Returns the lesson and the step that a URL fragment names, or else a message for the user. */
export async function resolveLessonLink(
  hash: string,
): Promise<{ readonly source: LessonSource; readonly step: number | undefined } | string> {
  const decoded = await decodeLessonHash(hash)
  if (!decoded.ok) return decoded.error
  const { lesson, step, allowsOneAttempt } = decoded.link
  const source = 'id' in lesson ? await loadBuiltInLesson(lesson.id) : ownLesson(lesson.text)
  if (!source) {
    const id = 'id' in lesson ? lesson.id.slice(0, ID_SHOWN_MAX) : ''
    return `This version of Kubarium has no lesson called “${id}”.`
  }
  const parsed = parseLesson(source.text)
  if (parsed.ok && step !== undefined && step >= parsed.lesson.steps.length) {
    const { title, steps } = parsed.lesson
    return `It opens step ${step + 1}, but “${title}” has ${formatCount(steps.length, 'step')}.`
  }
  const text = parsed.ok ? textForStudents(source.text, decoded.link, step) : source.text
  return { source: { ...source, text, allowsOneAttempt }, step }
}
