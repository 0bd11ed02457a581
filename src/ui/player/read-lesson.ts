import type { Lesson } from '../../lessons/format/lesson'
import { parseLesson } from '../../lessons/format/parse-lesson'
import { resolveLessonLink } from '../lessons/homework/resolve-link'
import type { LessonSource } from '../session/teaching/open-lesson'

export interface LinkedLesson {
  readonly source: LessonSource
  readonly lesson: Lesson
  /** Undefined for the first step. */
  readonly step?: number | undefined
}

/** Why the player can't play a link. */
export interface UnplayableLink {
  readonly title: string
  readonly error: string
}

/** Downloads and parses the lesson of a URL fragment. */
export async function readLesson(hash: string): Promise<LinkedLesson | UnplayableLink> {
  const link = await resolveLessonLink(hash)
  if (typeof link === 'string') return { title: "This link doesn't work", error: link }
  const parsed = parseLesson(link.source.text)
  if (!parsed.ok) {
    const { line, message } = parsed.problems[0]!
    return { title: 'This lesson has errors', error: `Line ${line}: ${message}` }
  }
  if (parsed.lesson.exam) {
    const error = 'The player has no terminal. Link to the exam instead of embedding it.'
    return { title: 'An exam needs the whole page', error }
  }
  return { ...link, lesson: parsed.lesson }
}
