// A student's experiment differs from the one that a teacher's own lesson describes.
import { afterAll, beforeEach, expect, it } from 'vitest'
import { encodeLessonHash } from '../../ui/lessons/homework/lesson-link'
import { HomeworkTab, resetBrowser, until } from './tab'

const create = 'kubectl create configmap note'
const text = `# Power
### Start: single
## Leave a note
### Do
- It exists \`get('cm note').kind == 'ConfigMap'\`
### Solution
\`\`\`sh
${create}
\`\`\`
## Cut the power
### Show
- focus: workers
### Predict
How many machines are off?
- One \`lab.machines.filter(m, m.power == 'off').size() == 1\`
- More \`lab.machines.filter(m, m.power == 'off').size() > 1\`
### Do
\`\`\`sh
lab powerOff worker-1
\`\`\`
- It's off \`lab.machines.exists(m, m.id == 'worker-1' && m.power == 'off')\`
### Why
- open: etcd
`

beforeEach(resetBrowser)
afterAll(resetBrowser)

const expectVerdict = (tab: HomeworkTab, verdict: object) =>
  until(() => expect(tab.code.verdictOf(tab.lesson)).toEqual(verdict))
const shownIn = (tab: HomeworkTab) => tab.code.directionStore(tab.page).getState().shown

it('names the extra actions, and judges the prediction only after a retry', async () => {
  let tab = await HomeworkTab.open(
    await encodeLessonHash({ lesson: { text }, hidesSolutions: false }),
  )
  await tab.solve(`${create}; lab powerOff worker-3`)
  await tab.openStep(1)
  tab.code.answerQuestion(tab.page, 1)
  await tab.solve('kubectl delete pod none; lab powerOff worker-2; lab powerOff worker-1')
  tab = await tab.reload()
  await expectVerdict(tab, {
    type: 'differed',
    text: 'Not in the instructions: worker-3 was powered off in step 1. worker-2 was powered off.',
  })
  expect(shownIn(tab)).toMatchObject({ focus: [{ role: 'worker' }], open: undefined })
  expect(await tab.scores()).toMatchObject({ predictionsMade: 0, predictionsRight: 0 })

  await tab.code.retryStep(tab.page)
  await tab.settle()
  await tab.run.present.engine.lab.command([{ type: 'powerOff', machine: 'worker-1' }])
  await tab.solve('kubectl get pods; kubectl create configmap harmless')
  await expectVerdict(tab, { type: 'judged', right: [0] })
  expect(shownIn(tab).open).toEqual({ kind: 'etcd' })
  expect(await tab.scores()).toMatchObject({
    stepsDone: 2,
    predictionsMade: 1,
    predictionsRight: 0,
  })

  tab.code.leaveLesson(tab.page)
  expect(shownIn(tab)).toEqual({ focus: [] })
})

it("compares from the step's start if the link leaves out an earlier solution", async () => {
  const tab = await HomeworkTab.open(
    await encodeLessonHash({ lesson: { text }, hidesSolutions: true }),
  )
  await tab.solve(create)
  await tab.openStep(1)
  await tab.solve('lab powerOff worker-2; lab powerOff worker-1')
  await expectVerdict(tab, {
    type: 'differed',
    text: 'Not in the instructions: worker-2 was powered off.',
  })
})
