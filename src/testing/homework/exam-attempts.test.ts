// A student's attempts at an exam: their variants, their results, and the time that a reload takes.
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { describeAttempt } from '#teaching/lessons/exam/attempt'
import { withoutReview } from '#teaching/lessons/format/without-solutions'
import { finishExam } from '#teaching/lessons/play/exam'
import { type LessonResult, serializeResult } from '#teaching/lessons/results/result-file'
import { checkFile, resultRows, resultsCsv } from '#teaching/lessons/results/result-rows'
import { parseValidLesson } from '../stored/student'
import storedProgress from '../stored/testdata/50d60180/progress.json?raw'
import { HomeworkTab, resetBrowser, startEngine } from './tab'

const text = `# Exam: A note
### Time: 20m
### Vary
- app: shop, blog, wiki
### Start: minikube
## Leave a note
### Points: 4
### Do
- It exists \`get('cm \${{app}}').kind == 'ConfigMap'\`
### Solution
\`\`\`sh
kubectl create configmap \${{app}}
\`\`\`
### Why
A ConfigMap holds text.
`
const id = 'note'

beforeEach(async () => {
  await resetBrowser()
  localStorage.setItem('kubarium.lessons', JSON.stringify({ format: 3, variant: 690348 }))
})
afterAll(resetBrowser)

const variantIn = (tab: HomeworkTab) => tab.lesson.lesson.variant?.number

async function open(tab: HomeworkTab, source = { id, text }): Promise<HomeworkTab> {
  await tab.code.openLesson(tab.page, source)
  await tab.settle()
  return tab
}

async function finish(tab: HomeworkTab): Promise<void> {
  tab.code.updateSitting(tab.lesson, { isOver: true })
  await finishExam(tab.run.present.engine.lab)
  await tab.settle()
}

async function tryAgain(tab: HomeworkTab): Promise<void> {
  await tab.code.restartLesson(tab.lesson)
  await tab.settle()
  tab.code.startSitting(tab.lesson, true)
}

async function check({ code }: HomeworkTab, result: Omit<LessonResult, 'name'>) {
  const lesson = parseValidLesson(text)
  const checked = await checkFile('', serializeResult({ ...result, name: 'A' }), {
    lesson,
    engineVersion: code.ENGINE_VERSION,
    startEngine: (spec, past) => startEngine(spec, { past }),
  })
  const rows = resultRows(lesson, [checked])
  return { ...rows[0]!, csv: resultsCsv(lesson, rows).replaceAll('"', '').trim().split(/\r?\n/) }
}

it('draws a variant for each attempt, and reports the attempt and earlier solutions', async () => {
  const tab = await open(await HomeworkTab.open(), { id, text: withoutReview(text) })
  const { code, page } = tab
  tab.code.startSitting(tab.lesson, false)
  const variants = [variantIn(tab)]
  await finish(tab)
  await tryAgain(tab)
  variants.push(variantIn(tab))
  await finish(tab)
  await open(tab)
  expect((await code.collectResult(tab.lesson)).sitting?.attempt).toEqual({
    number: 2,
    wereSolutionsShown: false,
  })

  await tryAgain(tab)
  variants.push(variantIn(tab))
  expect(new Set(variants).size).toBe(3)
  await tab.type('for app in shop blog wiki; do kubectl create configmap $app; done')
  await finish(tab)
  const result = await code.collectResult(tab.lesson)
  const { scores, notes, csv } = await check(tab, result)
  expect(scores?.exam?.points).toBe(4)
  expect(notes).toEqual([`Variant ${variants[2]}.`])
  expect(describeAttempt(scores?.attempt)).toBe('Self-reported: attempt 3, solutions shown before.')
  expect(csv[0]).toMatch(/Attempt \(self-reported\),Solutions shown before \(self-reported\)$/)
  expect(csv[1]).toMatch(/,4,3,yes$/)

  code.leaveLesson(page)
  expect(code.storedResult(page, { id, title: result.lesson })).toEqual(result)
})

it("pauses the timer while a closed tab's exam is restored", async () => {
  let tab = await open(await HomeworkTab.open())
  tab.code.startSitting(tab.lesson, true)
  await tab.close()
  tab = await HomeworkTab.open()
  const { code, page } = tab
  const { startedAtMs } = code.progressIn(page, id).sitting!
  const now = vi.spyOn(Date, 'now').mockReturnValue(startedAtMs + 60_000)
  onTestFinished(() => now.mockRestore())
  const opened = open(tab)
  expect(code.pausedTimerStore(page).getState().seconds).toBe(19 * 60)
  now.mockReturnValue(startedAtMs + 80_000)
  await opened
  expect(code.secondsLeft(tab.lesson.lesson, code.progressIn(page, id).sitting!)).toBe(19 * 60)
  expect(code.pausedTimerStore(page).getState().seconds).toBeUndefined()
})

it('continues an attempt of 50d60180 in its variant, and draws another for the next', async () => {
  const file = JSON.parse(storedProgress)
  // The sample's attempt as it was stored just before Finish.
  const exam = file.lessons['exam-ckad']
  const run = file.runs[exam.runs[0].id]
  const end = run.inputs.findIndex(
    ({ command }: { command?: { type: string } }) => command?.type === 'finishExam',
  )
  Object.assign(run, { time: run.inputs[end].at, inputs: run.inputs.slice(0, end) })
  run.state.stepsDone = []
  Object.assign(exam, { score: undefined, sitting: { ...exam.sitting, isOver: false } })
  localStorage.removeItem('kubarium.lessons')
  const tab = await HomeworkTab.open()
  await tab.openProgress(JSON.stringify({ ...file, proofs: [] }))
  await tab.follow('#lesson=exam-ckad')
  expect(variantIn(tab)).toBe(690348)
  await finish(tab)
  expect((await tab.code.collectResult(tab.lesson)).sitting).toEqual({ isTimed: true, points: 23 })

  // A short exam in its place saves the time of a second `Start`.
  await tab.code.restartLesson({ ...tab.lesson, lesson: parseValidLesson(text) })
  tab.code.startSitting(tab.lesson, true)
  expect(variantIn(tab)).not.toBe(690348)
  expect(tab.code.progressIn(tab.page, 'exam-ckad').sitting?.attempt).toEqual({
    number: 2,
    wereSolutionsShown: true,
  })
})
