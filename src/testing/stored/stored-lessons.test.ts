// Opens the lesson files, links, progress and results that released versions wrote. Never change a file
// in `testdata`: if a test here fails, teachers' lessons and students' work break too.
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { lessonFormatVersion } from '#teaching/lessons/format/version'
import { parseResult, serializeResult } from '#teaching/lessons/results/result-file'
import { decodeLessonHash, encodeLessonHash } from '../../ui/lessons/homework/lesson-link'
import { parseProgressFile, serializeProgress } from '../../ui/lessons/homework/progress-file'
import { noProgress, parseProgress } from '../../ui/lessons/progress-format'
import { parseValidLesson } from './student'

const testdata = path.join(import.meta.dirname, 'testdata')
const read = (name: string) => fs.readFileSync(path.join(testdata, name), 'utf8')
const withFormat = (text: string, format: number) => JSON.stringify({ ...JSON.parse(text), format })
const titles = ['Scale up', 'Leave a note', 'Clean up']
const stepsDone = {
  0: { isDone: true, prediction: 1, hintsUsed: 1, isSolutionShown: false },
  1: { isDone: true },
  2: { isDone: true },
}

it('has a sample of each format that this version writes', async () => {
  const formatOf = (text: string) => JSON.parse(text).format
  const hash = await encodeLessonHash({ lesson: { text: '' }, hidesSolutions: false })
  const samples = [
    `lesson-${lessonFormatVersion}.md`,
    `lesson-link-${/=(\d+)\./.exec(hash)?.[1]}.txt`,
    `progress-${formatOf(serializeProgress({ progress: noProgress, runs: new Map(), proofs: [] }))}.json`,
    `result-${formatOf(serializeResult({ name: '', lesson: '', steps: [], runs: [] }))}.json`,
  ]
  expect(fs.readdirSync(testdata)).toEqual(expect.arrayContaining(samples))
})

describe('format 1', () => {
  it('of a lesson is parsed', () => {
    const { steps } = parseValidLesson(read('lesson-1.md'))
    expect(steps.map(({ title }) => title)).toEqual(titles)
    expect(steps[0]).toMatchObject({
      prediction: { choices: { length: 2 } },
      goals: [{ check: "get('deploy web').status.readyReplicas == 2" }],
      hints: { length: 1 },
      mistakes: { length: 1 },
      solutions: [[{ type: 'script' }]],
    })
    expect(steps[2]?.start?.preset).toBe('single')
  })

  it('of a link has its lesson, without solutions', async () => {
    const decoded = await decodeLessonHash(read('lesson-link-1.txt').trim())
    if (!decoded.ok || !('text' in decoded.link.lesson)) expect.fail('the link has no lesson')
    const { text } = decoded.link.lesson
    expect(parseValidLesson(text).steps.map(({ title }) => title)).toEqual(titles)
    expect(text).not.toMatch(/kubectl (scale|delete)/)
  })

  it('of the progress in localStorage is loaded', () => {
    const storage = JSON.parse(read('../../../ui/app/testdata/stored/79b18e82.json'))
    const lessons = Object.values(parseProgress(storage['kubarium.lessons'])?.lessons ?? {})
    expect(lessons).toMatchObject([{ steps: stepsDone, latestStep: 2 }])
  })

  it('of a progress file has the steps, and the run of each Start', () => {
    const file = parseProgressFile(read('progress-1.json'), 'this engine')
    if (typeof file === 'string') expect.fail(file)
    const [lesson] = Object.values(file.progress.lessons)
    expect(lesson?.steps).toMatchObject(stepsDone)
    expect([...file.runs.keys()]).toEqual([lesson?.runs[0]?.id, lesson?.runs[2]?.id])
  })

  it('of a result is parsed', () => {
    const parsed = parseResult(read('result-1.json'), 'this engine')
    if (!parsed.ok) expect.fail(parsed.error)
    expect(parsed.result).toMatchObject({
      name: '=Student, "A"',
      steps: [{ prediction: 1, hintsUsed: 1 }, {}, {}],
      runs: { length: 2 },
    })
  })
})

it('parses format 2 of a lesson', () => {
  const web = { type: 'objects', resource: 'deployment', name: 'web' }
  expect(parseValidLesson(read('lesson-2.md')).steps).toMatchObject([
    {
      show: { view: 'app', focus: [web] },
      whyShow: { view: 'app', focus: [web], open: { kind: 'controller', objects: web } },
      why: [{ type: 'paragraph' }],
    },
    { show: { view: 'machines', focus: [{ resource: 'pods', selector: 'app=web' }] } },
    { show: { open: { kind: 'etcd' }, speed: 10 }, goals: [] },
  ])
})

it('parses format 3 of a lesson', () => {
  expect(parseValidLesson(read('lesson-3.md')).steps).toMatchObject([
    { show: { lines: [{ search: ['readinessProbe'] }, { search: ['name: b', 'livenessProbe'] }] } },
    { show: { beside: { objects: { name: 'a' } }, open: { objects: { name: 'b' } } } },
    { show: { open: { kind: 'configuration' } } },
  ])
})

it('parses the progress file that 50d60180 saved, with its runs and proofs', () => {
  const file = parseProgressFile(read('50d60180/progress.json'), 'this engine')
  if (typeof file === 'string') expect.fail(file)
  const { variant, lessons } = file.progress
  expect(variant).toBe(690348)
  expect(lessons).toMatchObject({
    'crashes-at-once': { variant, steps: { 0: { isDone: true, hintsUsed: 1 } } },
    'exam-ckad': { variant, sitting: { isOver: true }, score: { points: 23, pointsMax: 100 } },
  })
  expect(lessons['exam-ckad']?.attempts).toEqual({ count: 1, wereSolutionsShown: true })
  expect([...file.runs.keys()]).toEqual(Object.values(lessons).map(({ runs }) => runs[0]?.id))
  expect(file.proofs).toMatchObject(Object.keys(lessons).map((lessonId) => ({ lessonId, variant })))
})

it('parses the progress file that 719c7fdf saved, with an own lesson and two attempts', () => {
  const file = parseProgressFile(read('719c7fdf/lessons/progress.json'), 'this engine')
  if (typeof file === 'string') expect.fail(file)
  const { 'exam-ckad': exam, ...own } = file.progress.lessons
  expect(file.progress.variant).toBe(136925)
  expect(exam).toMatchObject({ score: { points: 13, pointsMax: 100 }, attempts: { count: 2 } })
  expect(Object.values(own)).toMatchObject([
    { steps: { 0: { isDone: true }, 1: { isDone: true } } },
  ])
})

it('reports a format of a later version', async () => {
  const later = /later version|newer Kubarium/
  const lesson = parseLesson(`<!-- kubarium-lesson: 99 -->\n${read('lesson-1.md')}`)
  expect(JSON.stringify(lesson)).toMatch(later)
  expect(JSON.stringify(await decodeLessonHash('#lesson=99.abc'))).toMatch(later)
  expect(parseProgressFile(withFormat(read('progress-1.json'), 99), '')).toMatch(later)
  expect(JSON.stringify(parseResult(withFormat(read('result-1.json'), 99), ''))).toMatch(later)
})

it('parses the seat in a progress file that was saved in a class', () => {
  expect(parseProgressFile(read('progress-class.json'), '')).toMatchObject({
    student: { name: 'Ada', seat: { id: expect.any(String) } },
    progress: { lessons: { quorum: { steps: { 0: { prediction: expect.any(Number) } } } } },
  })
})
