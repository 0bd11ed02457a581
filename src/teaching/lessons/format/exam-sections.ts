// Parses the sections that only an exam has: `Time` below the title, and `Points` and `Topic` in a task.
import { parseDuration } from '#engine/lab/commands/duration'
import { minutes } from '#engine/sim/time'
import type { Exam, Step } from './lesson'
import { examHoursMax, pointsMax } from './limits'
import { lineOf, type ParseContext, toText } from './markdown'
import { type Chapter, type Section, sectionNameOf } from './outline'

/** Returns the text after the heading's colon. Reports text below the heading, which would be lost. */
function headingValue(section: Section, context: ParseContext): string {
  const stray = section.nodes.find((node) => toText([node], context).length > 0)
  if (stray) {
    const message = `${sectionNameOf(section)} has only its heading. Move this text above it, or into another section.`
    context.problems.push({ line: lineOf(stray), message })
  }
  return section.title.replace(/^\w+\s*:?\s*/, '')
}

export function parseTime(section: Section, context: ParseContext): Exam {
  const duration = parseDuration(headingValue(section, context)) ?? 0
  if (duration < minutes(1) || duration > minutes(60 * examHoursMax)) {
    const message = `Time needs a duration from 1m to ${examHoursMax}h. Write "### Time: 60m".`
    context.problems.push({ line: section.line, message })
  }
  return { duration }
}

export function parsePoints(section: Section, context: ParseContext): number {
  const points = Number(headingValue(section, context))
  if (!Number.isInteger(points) || points < 1 || points > pointsMax) {
    const message = `Points needs a whole number from 1 to ${pointsMax}. Write "### Points: 4".`
    context.problems.push({ line: section.line, message })
  }
  return points
}

export function parseTopic(section: Section, context: ParseContext): string {
  const topic = headingValue(section, context)
  if (topic === '') {
    const message = 'Topic needs a name. Write "### Topic: Storage".'
    context.problems.push({ line: section.line, message })
  }
  return topic
}

/** A lesson without any of these sections is no exam, even if its title is "Exam tips". */
export function validateExam(head: Chapter, steps: readonly Step[], context: ParseContext): void {
  const report = (line: number, message: string): void =>
    void context.problems.push({ line, message })
  const hasTime = head.sections.some((section) => sectionNameOf(section) === 'Time')
  if (!hasTime && steps.every(({ points, topic }) => (points ?? topic) === undefined)) return
  if (!/^exam\b/i.test(head.title)) {
    report(head.line, 'Only an exam has Time, Points and Topic. Begin the title with "Exam".')
    return
  }
  if (!hasTime) report(head.line, 'The exam has no Time. Add "### Time: 60m" below the title.')
  for (const { line, points, start, prediction } of steps) {
    if (points === undefined) report(line, 'This task has no Points. Add "### Points: 4".')
    if (start)
      report(start.line, "An exam's tasks share one cluster. Put one Start below the title.")
    if (prediction) report(prediction.line, "An exam's task has no Predict. Remove it.")
  }
}
