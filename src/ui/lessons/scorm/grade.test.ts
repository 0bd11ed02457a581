import { expect, it } from 'vitest'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { noLessonProgress, noStepProgress } from '../progress-format'
import { gradeOf } from './grade'
import type { CmiValues } from './lms'

const task = '### Do\n- Done `true`\n'
const texts = {
  lesson: `# A\n### Start: single\n## Briefing\n### Show\n- view: machines\n## One\n${task}## Two\n${task}`,
  exam: `# Exam: A\n### Time: 5m\n### Start: single\n## One\n### Points: 4\n${task}`,
}
const done = (...steps: readonly number[]) => ({
  steps: Object.fromEntries(steps.map((step) => [step, { ...noStepProgress, isDone: true }])),
})
const scored = (points: number, isTimed = true) => ({ score: { points, pointsMax: 4, isTimed } })
const earlier = { 'cmi.core.lesson_status': 'completed', 'cmi.core.score.raw': '100' }
const passMark = { 'cmi.student_data.mastery_score': '75' }

it.each([
  ['lesson', 'incomplete', undefined, done(0), {}],
  ['lesson', 'incomplete', '50', done(0, 2), {}],
  ['lesson', 'completed', '100', done(1, 2), {}],
  ['lesson', 'completed', '100', done(1), earlier],
  ['lesson', undefined, undefined, done(1), { 'cmi.core.credit': 'no-credit' }],
  ['exam', 'incomplete', undefined, scored(4, false), {}],
  ['exam', 'completed', '0', scored(0), {}],
  ['exam', 'failed', '50', scored(2), passMark],
  ['exam', 'passed', '75', scored(3), passMark],
] as const)('%#: the %s is %s with the score %s', (kind, status, raw, progress, cmi: CmiValues) => {
  const parsed = parseLesson(texts[kind])
  if (!parsed.ok) expect.fail(JSON.stringify(parsed.problems))
  const grade = gradeOf(
    parsed.lesson,
    { ...noLessonProgress, ...progress },
    (key) => cmi[key] ?? '',
  )
  expect([grade['cmi.core.lesson_status'], grade['cmi.core.score.raw']]).toEqual([status, raw])
})
