// Derives the rules of format 1. That takes the Markdown parser, which a Web Worker can't load.
import { openRules } from '#teaching/lessons/exam/class-rules'
import { hasReview } from '#teaching/lessons/exam/review'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { type LessonCopy, parseStoredRecord, type RecordFile, type RulesEntry } from './entries'

/** The rules that keep the scores of format 1, whose attempts are all in round 0. */
export function migratedRules({ id, text, allowsOneAttempt }: LessonCopy): RulesEntry[] {
  if (allowsOneAttempt === undefined) return []
  const parsed = parseLesson(text)
  const hidesSolutions = parsed.ok && !hasReview(parsed.lesson)
  const rules = {
    ...openRules,
    allowsOneAttempt,
    hidesSolutions,
    countsAfterReview: !hidesSolutions,
  }
  return [{ kind: 'rules', id, rules }]
}

/** Returns the file, or else an error for the teacher. */
export function parseRecord(json: string): RecordFile | string {
  const file = parseStoredRecord(json)
  if (typeof file === 'string') return file
  // A backup writes format 2, also if it keeps a lesson of format 1.
  const unruled = file.lessons.filter(({ id }) => !file.rules.some((rules) => rules.id === id))
  return { ...file, rules: [...file.rules, ...unruled.flatMap(migratedRules)] }
}
