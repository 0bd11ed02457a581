import type { Lesson } from '#teaching/lessons/format/lesson'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { type ExampleLink, parseExampleLink } from '../base/sharing/example-link'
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

async function resolveExampleLink({ id, step }: ExampleLink): ReturnType<typeof resolveLessonLink> {
  const source = await (await import('#teaching/lessons/examples/catalog')).loadExample(id)
  return typeof source === 'string' ? source : { source, step }
}

/** Downloads and parses the lesson or example of a URL fragment. */
export async function readLesson(hash: string): Promise<LinkedLesson | UnplayableLink> {
  const example = parseExampleLink(hash)
  const link = await (example ? resolveExampleLink(example) : resolveLessonLink(hash))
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
  const { lesson } = parsed
  return { ...link, lesson, step: link.step && Math.min(link.step, lesson.steps.length - 1) }
}
