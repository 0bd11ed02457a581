// Verifies the results that released versions wrote. Never change a file in `testdata`: if a test here
// fails, an update rejects a class's homework.
import fs from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { checkResultFiles } from '#hosts/command/lesson-check'
import { findLesson } from '#teaching/lessons/catalog'
import { revisionOf } from '#teaching/lessons/format/revision'
import * as revisions from '#teaching/lessons/revisions'
import { checkText } from './other-engine'
import { parseValidLesson, sampleLesson } from './student'

vi.mock('#teaching/lessons/revisions', { spy: true })

const directory = path.join(import.meta.dirname, 'testdata/0.1.0')
const read = (name: string) => fs.readFileSync(path.join(directory, name), 'utf8')
const lesson = parseValidLesson(read('lesson.md'))
const solved = read('result-solved.json')
const unsolved = read('result-unsolved.json')

afterEach(() => {
  vi.restoreAllMocks()
  vi.resetAllMocks()
})

it.each([
  [
    'lesson.md',
    'result-solved.json',
    'Student Ä',
    /^2 of 2 steps done\.$/,
    '1 of 1 prediction right, 1 hint',
  ],
  [
    'lesson.md',
    'result-unsolved.json',
    'Student B',
    /^1 of 2 steps done\.$/,
    '1 of 1 prediction right, 1 hint',
  ],
  [
    'healthy-pods-no-site',
    'result-healthy-pods-no-site.json',
    'Student C',
    /^1 of 1 step done, \d+ failed requests\.$/,
    '0 of 0 predictions right, 0 hints',
  ],
])('lesson check %s %s', async (lessonName, file, name, steps, reported) => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  await checkResultFiles([lessonName, file], directory)
  expect(String(log.mock.lastCall).split(/\n */).slice(0, 4)).toEqual([
    `verified: ${file}, "${name}"`,
    expect.stringMatching(steps),
    `Self-reported: ${reported}.`,
    'Recorded by Kubarium 0.1.0 (engine 0d67e1d7f786), and replayed on this version.',
  ])
  expect(process.exitCode).toBeUndefined()
})

it.each([1, 2])('verifies a result of format %i with two Starts', async (format) => {
  const { reason, scores } = await checkText(sampleLesson, read(`../result-${format}.json`))
  expect(reason ?? scores?.steps).toEqual(['done', 'done', 'done'])
})

it("scores an exam's result", async () => {
  const exam = parseValidLesson(read('../lesson-exam.md'))
  const { scores } = await checkText(exam, read('../result-exam.json'))
  expect(scores?.exam).toMatchObject({ points: 6, pointsMax: 10 })
})

it('verifies a result with its variant', async () => {
  const varied = parseValidLesson(read('../lesson-vary.md'))
  const { scores, notes } = await checkText(varied, read('../result-vary.json'))
  expect(scores?.steps).toEqual(['done'])
  expect(notes.slice(1)).toEqual(['Variant 969349.'])
})

describe('the results that 50d60180 saved', () => {
  async function check(id: string) {
    const builtIn = parseValidLesson(await findLesson(id)!.loadText())
    const row = await checkText(builtIn, read(`../50d60180/result-${id}.json`))
    expect(row.reason).toBeUndefined()
    expect(row).toMatchObject({ status: 'verified', name: 'Student Ñ' })
    expect(row.notes).toContain('Variant 690348.')
    return row.scores
  }

  it('verify a challenge', async () => {
    expect(await check('crashes-at-once')).toMatchObject({ steps: ['done'], hintsUsed: 1 })
  })

  it('play without calls, so a stand-in answers although its database is stopped', async () => {
    const text = read('../50d60180/lesson-stopped-database.md')
    const result = read('../50d60180/result-stopped-database.json')
    const { status, scores } = await checkText(parseValidLesson(text), result)
    expect([status, scores?.steps]).toEqual(['verified', ['done']])

    const withCalls = parseValidLesson(text.replace('Start: single', '$& with calls'))
    expect((await checkText(withCalls, result)).scores?.steps ?? []).not.toContain('done')
  })

  it('score an exam', async () => {
    const { exam, attempt } = (await check('exam-ckad')) ?? {}
    expect(attempt).toBeUndefined()
    expect(exam).toMatchObject({ points: 23, pointsMax: 100 })
    expect(exam?.topics.map(({ points }) => points)).toEqual([7, 5, 5, 6, 0])
    const solved = exam?.tasks.flatMap(({ points }, index) => (points > 0 ? index + 1 : []))
    expect(solved).toEqual([1, 6, 10, 13])
  })
})

describe('the results that 719c7fdf saved', () => {
  async function check(lessonName: string, file: string) {
    const log = vi.spyOn(console, 'log').mockImplementation(() => {})
    await checkResultFiles([lessonName, file], path.join(directory, '../719c7fdf/lessons'))
    expect(process.exitCode).toBeUndefined()
    const [verdict, ...lines] = String(log.mock.lastCall).trim().split(/\n */)
    expect(verdict).toBe(`verified: ${file}, "Student Ñ"`)
    return lines.filter((line) => !line.startsWith('Recorded by'))
  }

  it('verify a recorded lesson with calls', async () => {
    expect(await check('lesson.md', 'result-recorded-lesson.json')).toEqual([
      expect.stringMatching(/^2 of 2 steps done, \d+ failed requests\.$/),
      'Self-reported: 0 of 0 predictions right, 0 hints.',
    ])
  })

  it("score an exam's second attempt", async () => {
    expect(await check('exam-ckad', 'result-exam-ckad-attempt-2.json')).toEqual([
      expect.stringMatching(/^13 of 100 points \(13%\), in .* of cluster time\.$/),
      'Application design and build: 7 of 20 points.',
      'Application deployment: 0 of 20 points.',
      'Application observability and maintenance: 0 of 15 points.',
      'Application environment, configuration and security: 6 of 25 points.',
      'Services and networking: 0 of 20 points.',
      'Self-reported: attempt 2, solutions shown before.',
      'Variant 735585.',
    ])
  })
})

describe('editing an unsolved result', () => {
  const message =
    '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"message"},"data":{"text":"café"}}'
  const diverged = "can't be verified here"

  it.each([
    ['checks', "get('cm message').data.text == 'café'", 'true', 1],
    [
      'Start',
      'kubectl rollout status deployment board',
      'kubectl create cm message --from-literal=text=café',
      1,
    ],
    ['cluster', '"workers": 3', '"workers": 0, "laterField": 1', 1],
    ['objects', '"text":"tea"', '"text":"café"', diverged],
    ['changes', '"changes":[]', `"changes":[${message}]`, diverged],
    ['done steps', '"changes":[]', '"changes":[],"stepsDone":[0,1]', diverged],
    ['commands', '"type":"speed","speed":10', '"type":"laterCommand"', diverged],
    ['format', '"format": 2', '"format": 99', diverged],
  ])('in its %s earns no step', async (_, old, edited, expected) => {
    expect(unsolved).toContain(old)
    const { status, scores, reason = '' } = await checkText(lesson, unsolved.replace(old, edited))
    expect(scores?.stepsDone ?? status).toBe(expected)
    expect(reason).not.toContain('damaged')
  })
})

describe('after a built-in lesson has changed', () => {
  const addedStep = "## More\n### Do\nGo on.\n- Goal `has(get('cm more').data)`\n### Why\nSo.\n"
  const changed = parseValidLesson(read('lesson.md').replace("== 'café'", "== 'cocoa'") + addedStep)
  const first = { hash: revisionOf(lesson), version: '0.1.0', title: lesson.title, stepCount: 2 }

  it('a finished result stays finished', async () => {
    const loadText = async () => read('lesson.md')
    vi.mocked(revisions.builtInIdOf).mockReturnValue('board')
    vi.mocked(revisions.findRevision).mockReturnValue({ ...first, loadText })
    const { scores, notes } = await checkText(changed, solved)
    expect(scores?.steps).toEqual(['done', 'done'])
    expect(notes).toContain('Checked against the lesson as it was in 0.1.0.')
  })

  it("a result of a later revision can't be verified", async () => {
    const builtIn = parseValidLesson(
      await revisions.findRevision('healthy-pods-no-site', undefined)!.loadText(),
    )
    const text = read('result-healthy-pods-no-site.json').replace(
      '"engine"',
      '"revision": "later", $&',
    )
    expect((await checkText(builtIn, text)).status).toBe("can't be verified here")
  })
})
