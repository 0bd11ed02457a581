// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are a lesson's placeholders
import { describe, expect, it } from 'vitest'
import { minutes } from '#engine/sim/time'
import text from '../../../testing/stored/testdata/lesson-vary.md?raw'
import { planPlays } from '../bot/plays'
import { coveringRounds, fullRound } from '../bot/rounds'
import type { Lesson } from './lesson'
import { parseLesson } from './parse-lesson'
import { revisionOf } from './revision'
import { variantFor } from './variant-number'
import { fillVariant } from './vary'
import { withoutSolutions } from './without-solutions'

function lessonOf(source: string, variant?: number): Lesson {
  const parsed = parseLesson(source, variant)
  return parsed.ok ? parsed.lesson : expect.fail(JSON.stringify(parsed.problems))
}

function problemsOf(source: string): string {
  const parsed = parseLesson(source)
  return parsed.ok ? '' : parsed.problems.map(({ line, message }) => `${line}: ${message}`).join()
}

describe('Vary', () => {
  const checkOf = (variant?: number) => lessonOf(text, variant).steps[0]?.goals[1]?.check

  it('selects values by position, and every combination among learners', () => {
    expect(checkOf()).toMatch(/shop.*tea/)
    expect(checkOf(4)).toMatch(/mail.*milk/)
    const checks = Array.from({ length: 50 }, (_, index) => checkOf(variantFor(`Student ${index}`)))
    expect(new Set(checks).size).toBe(8)
  })

  it.each([
    '# ${{app}}',
    '# ${{app}}\n````md\n```\n### Vary\n- app: a\n````',
    '# ${{app}}\n<!--\n### Vary\n- app: a\n-->',
    '# ${{ .Values.price }} ${{ github.ref }}\n### Vary\n- app: a',
  ])('leaves %j as it is', (source) => {
    expect(fillVariant(source)).toMatchObject({ source, problems: [] })
  })

  it('has one revision for all variants and copies', () => {
    const hash = revisionOf(lessonOf(text))
    const copies = [
      withoutSolutions(text),
      `\uFEFF${text.replaceAll('\n', '\r\n')}`,
      text.replace('### Vary', '###vary:').replace('milk', 'milk <!-- or water -->'),
    ]
    for (const copy of copies) expect(revisionOf(lessonOf(copy, 123_456))).toBe(hash)
    expect(revisionOf(lessonOf(text.replace('mail', 'chat')))).not.toBe(hash)
    expect(revisionOf(lessonOf(text.replace("'${{drink}}'", "'tea'")))).not.toBe(hash)
  })

  it.each([
    ['${{app}}', '${{ap}}', '1: Vary has no name "ap". Did you mean "app"?'],
    ['- drink:', '- app:', '5: Vary already has "app"'],
    ['- drink:', 'drink =', '5: Write each line'],
    ['milk', '', '5: "drink" has an empty value'],
    ['milk', '${{app}}', '5: A value of "drink" has a backtick or a placeholder'],
    [/- app.*\n.*/, '', '3: Vary has no names'],
    ['### Do', '### Vary\n### Do', '17: Vary belongs to the whole lesson'],
  ])('reports %s replaced with %j', (old, edited, problem) => {
    expect(problemsOf(text.replace(old, edited))).toContain(problem)
  })

  it('lets the bot cover each value and solution', () => {
    const lesson = lessonOf(text)
    const idle = 'ten idle minutes in step 1'
    const plays = coveringRounds(lesson, [1, 2, 5]).map((round) => [
      round.variant,
      ...planPlays(lesson, round).map(({ title }) => title),
    ])
    expect(plays).toEqual([
      [1, 'solutions', 'solution 2', idle],
      [2, 'solutions', idle],
      [3, 'solutions', idle],
      [4, 'solutions'],
    ])
    expect(fullRound(lesson, 1)).toMatchObject({ variant: 1, solutions: [0, 1] })
  })
})

describe('an exam', () => {
  const solution = `### Solution\n\`\`\`sh\n${'echo secret\n'.repeat(80)}\`\`\`\n`
  const task = `## Task\n### Points: 4\n### Topic: Storage\n### Do\n- Done \`true\`\n${solution}${solution}`
  const exam = `# Exam: One\n### Time: 60m\n### Start: single\n${task.repeat(16)}`

  it('has its time, points and topics, also without solutions', () => {
    const lesson = lessonOf(withoutSolutions(exam, 3))
    expect(lesson.exam).toEqual({ duration: minutes(60) })
    expect(lesson.steps[0]).toMatchObject({ points: 4, topic: 'Storage', solutions: [[], []] })
  })

  it('needs more than its title', () => {
    expect(lessonOf(text.replace('Fix it', 'Exam tips')).exam).toBeUndefined()
  })

  it.each([
    ['60m', '60', '2: Time needs a duration'],
    ['### Time: 60m', '', '1: The exam has no Time'],
    ['Exam', 'Quiz', '1: Only an exam has'],
    ['Points: 4', 'Points: many', '5: Points needs a whole number'],
    ['### Points: 4', '', '4: This task has no Points'],
    ['Storage', 'Storage\nAdd a disk.', '7: Topic has only its heading'],
    ['### Do', '### Start: single\n### Do', "7: An exam's tasks share one cluster"],
  ])('reports %s replaced with %j', (old, edited, problem) => {
    expect(problemsOf(exam.replace(old, edited))).toContain(problem)
  })
})
