// Parses `### Example`, which makes a lesson an example, and checks what an example may have.
import { closestWord } from '#engine/std/closest-word'
import { type ExampleFacts, exampleEntryOf, exampleFactsOf } from './example-entries'
import type { Lesson, Problem } from './lesson'
import { exampleStepsMax } from './limits'
import type { ParseContext } from './markdown'
import type { Section } from './outline'

const keys: readonly string[] = ['asked', 'lesson', 'replaces', 'visitors']

export function parseExample({ line, nodes }: Section, context: ParseContext): ExampleFacts {
  const report = (at: number, message: string): void =>
    void context.problems.push({ line: at, message })
  if (context.version < 3)
    report(line, 'Begin an example with the line "<!-- kubarium-lesson: 3 -->".')
  const end = nodes.at(-1)?.position?.end.line ?? line
  const lines = context.source.split('\n').slice(line, end)
  const entries = lines.flatMap((text, index) => {
    const entry = exampleEntryOf(text)
    const [key = '', value = ''] = entry ?? []
    if (key === 'visitors' && !/^\d{1,3}$/.test(value))
      report(line + index + 1, 'Write the requests per second, as in "visitors: 5".')
    if (text.trim() !== '' && !keys.includes(key)) {
      const key = closestWord(entry?.[0] ?? '', keys) ?? keys.join(':", "')
      report(line + index + 1, `Begin the line with "${key}:".`)
    }
    return entry ? [entry] : []
  })
  return exampleFactsOf(entries)
}

/** An example is short, and has no grade, so it has no use for much of a lesson. */
export function validateExample({ steps, variant, exam, start }: Lesson): readonly Problem[] {
  const problems: Problem[] = []
  const excess = steps[exampleStepsMax]
  if (excess) {
    const message = `An example has at most ${exampleStepsMax} steps. Split it, or make it a lesson.`
    problems.push({ line: excess.line, message })
  }
  if (variant || exam)
    problems.push({ line: start.line, message: 'An example has no Vary and no Time. Remove that.' })
  for (const { line, hints, mistakes, solutions, goals, button } of steps) {
    if (hints.length + mistakes.length + solutions.length > 0) {
      const message = "An example's step has no Hints, Mistake or Solution. Put its commands in Do."
      problems.push({ line, message })
    }
    if (goals.length > 0 && !button) {
      const message = 'Say what this step\'s button does, as in "### Do: Delete the pod".'
      problems.push({ line, message })
    }
  }
  return problems
}
