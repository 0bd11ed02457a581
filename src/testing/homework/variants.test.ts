// A learner keeps their variant, and work on an earlier revision keeps its meaning.

import { afterAll, beforeEach, expect, it, vi } from 'vitest'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { revisionOf } from '#teaching/lessons/format/revision'
import { serializeResult } from '#teaching/lessons/results/result-file'
import { checkFile, resultRows } from '#teaching/lessons/results/result-rows'
import type { LessonRevision } from '#teaching/lessons/revisions'
import { parseValidLesson } from '../stored/student'
import text from '../stored/testdata/lesson-vary.md?raw'
import progress from '../stored/testdata/progress-3.json?raw'
import { HomeworkTab, resetBrowser, startEngine, until } from './tab'

/** It has no `Vary`, one goal less, and its choices in another order and wording. */
const earlierText = `# Fix it: shop has no note
### Start: single
\`\`\`sh
kubectl create configmap shop
\`\`\`
## Leave a note
### Predict
Does it stay?
- No \`get('cm shop --ignore-not-found') == null\`
- Yes \`get('cm shop --ignore-not-found') != null\`
### Do
- The note exists \`get('cm shop-note').kind == 'ConfigMap'\`
### Solution
`

const history = vi.hoisted((): LessonRevision[] => [])
for (const [version, source] of Object.entries({ '0.1.0': earlierText, '0.2.0': text })) {
  const lesson = parseValidLesson(source)
  const file = { title: lesson.title, stepCount: lesson.steps.length, loadText: async () => source }
  history.push({ ...file, version, hash: revisionOf(lesson) })
}
vi.mock('#teaching/lessons/revisions', () => ({
  builtInIdOf: () => 'note',
  revisionsOf: () => history,
  findRevision: (_: string, hash = history[0]?.hash) => history.find((one) => one.hash === hash),
}))

beforeEach(resetBrowser)
afterAll(resetBrowser)

async function open(tab: HomeworkTab, source = text): Promise<HomeworkTab> {
  await tab.code.openLesson(tab.page, { id: 'note', text: source })
  await tab.settle()
  return tab
}

const variantIn = (tab: HomeworkTab) => tab.lesson.lesson.variant?.number

async function checkResult({ code, lesson }: HomeworkTab) {
  const result = serializeResult({ ...(await code.collectResult(lesson)), name: 'A' })
  const copy = parseValidLesson(text)
  const checked = await checkFile('', result, {
    lesson: copy,
    engineVersion: code.ENGINE_VERSION,
    startEngine: (spec, past) => startEngine(spec, { past }),
  })
  const row = resultRows(copy, [checked])[0]!
  expect(row.reason).toBeUndefined()
  return row
}

it('keeps the number through presenter mode and a reload, and verifies with it', async () => {
  let tab = await open(await HomeworkTab.open())
  const variant = variantIn(tab)
  expect(variant).toBeGreaterThan(99_999)
  tab.code.presenterStore(tab.page).setState({ on: true })
  await until(() => expect(variantIn(tab)).toBe(1))
  await tab.settle()
  tab.code.presenterStore(tab.page).setState({ on: false })
  await tab.code.restartLesson(tab.lesson)
  await tab.settle()

  tab = await tab.reload()
  tab.code.answerQuestion(tab.page, 0)
  await tab.solve(solutionMoves(tab.lesson.lesson.steps[0]!)[0]!.text)
  const { scores, notes } = await checkResult(tab)
  expect(scores).toMatchObject({ stepsDone: 1, predictionsRight: 1 })
  expect(notes).toContain(`Variant ${variant}.`)
})

it('continues with the number of a progress file', async () => {
  const tab = await HomeworkTab.open()
  await tab.openProgress(progress)
  await open(tab)
  expect(tab.lesson.status.doneAt).toBeDefined()
  expect((await tab.code.collectResult(tab.lesson)).runs).toMatchObject([{ variant: 969349 }])
})

it('keeps the values, the prediction and the solved step of an earlier revision', async () => {
  const tab = await open(await HomeworkTab.open(), earlierText)
  tab.code.answerQuestion(tab.page, 1)
  await tab.solve('kubectl create configmap shop-note')
  tab.code.leaveLesson(tab.page)
  await open(tab)
  expect([variantIn(tab), tab.lesson.answer]).toEqual([1, 0])
  const earlier = await checkResult(tab)
  expect(earlier.scores).toMatchObject({ stepsDone: 1, predictionsRight: 1 })
  expect(earlier.notes).toEqual([
    'Checked against the lesson as it was in 0.1.0.',
    "Today's checks don't hold in step 1. Not met: “It names the drink”.",
  ])

  await tab.solve(`kubectl patch configmap shop-note -p '{"data":{"drink":"tea"}}'`)
  const { scores, notes } = await checkResult(tab)
  expect(scores).toMatchObject({ stepsDone: 1, predictionsRight: 1 })
  expect(notes).toEqual(['Variant 1: the first values, as in presenter mode.'])
})
