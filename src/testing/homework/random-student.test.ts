// Whatever a student does, the menu and the result have exactly the steps that the student has solved.
import 'fake-indexeddb/auto'
import { afterAll, beforeEach, expect, it } from 'vitest'
import { type Random, randomStream } from '#engine/sim/random'
import { sampleOf } from '../../tools/test-run/landing'
import { encodeLessonHash } from '../../ui/lessons/homework/lesson-link'
import { allRuns, setRunName } from '../../ui/session/runs/storage'
import { HomeworkTab, openTabs, resetBrowser, until } from './tab'

const FIRST_SEED = Number(process.env.KUBARIUM_SEED ?? 1)
const SEEDS = Number(process.env.KUBARIUM_CASES ?? 8)
const ACTIONS_PER_SEED = 6
const STEPS = [0, 1, 2, 3]

const solutionOf = (step: number) => `kubectl create configmap step-${step}`

/** The second step has no solution for the page to play, and the last one has a `Start` of its own. */
const stepText = (step: number) => `## Step ${step + 1}
${step === 3 ? '### Start: minikube' : ''}
### Do
- It exists \`get('cm step-${step}').kind == 'ConfigMap'\`
### Solution
${step === 1 ? '' : `\`\`\`sh\n${solutionOf(step)}\n\`\`\``}
`
const text = `# Four ConfigMaps\n### Start: minikube\n${STEPS.map(stepText).join('')}`
const link = await encodeLessonHash({ lesson: { text }, hidesSolutions: false })

/** Each action resolves with the tab that is then in front, if that is another one. */
const actions: { readonly [name: string]: (tab: HomeworkTab, random: Random) => Promise<unknown> } =
  {
    openStep: (tab, random) => tab.openStep(random.below(STEPS.length)),
    stepLink: (tab, random) => tab.follow(`${link}&step=${random.between(1, STEPS.length)}`),
    reload: (tab) => tab.reload(),
    async goBack(tab, random) {
      const { steps = [] } = await tab.run.present.engine.lab.state()
      await tab.continueFrom(steps[random.below(steps.length)]!.beganAt)
    },
    async otherTab(tab) {
      const other = [...openTabs].find((open) => open !== tab)
      other?.bringToFront()
      return other ?? HomeworkTab.open(link)
    },
    async prune({ code }) {
      for (const { id } of await allRuns()) await setRunName(id, '')
      await code.deleteUnlockedRuns()
    },
    async closeAll(tab, random) {
      for (const open of openTabs) await open.close()
      if (random.chance(500)) await tab.code.deleteUnlockedRuns()
      return HomeworkTab.open(link)
    },
    async resetCluster(tab) {
      await tab.code.switchRun(tab.run, {
        spec: tab.run.present.spec,
        id: await tab.code.claimNewRunId(),
      })
      await until(() => expect(tab.lesson === undefined).toBe(true))
      await tab.follow(link)
    },
  }

beforeEach(resetBrowser)
afterAll(resetBrowser)

const seeds = Array.from({ length: SEEDS }, (_, index) => FIRST_SEED + index)

it.each(sampleOf(seeds, 4))('seed %i', async (seed) => {
  const random = randomStream(seed, 'student')
  const names = Object.keys(actions)
  const solved = new Set<number>()
  const earned = () => STEPS.filter((step) => solved.has(step))
  const history: string[] = []
  let tab = await HomeworkTab.open(link)
  for (let count = 0; count < ACTIONS_PER_SEED; count += 1) {
    const { step, doneAt } = tab.lesson.status
    if (doneAt === undefined && random.chance(600)) {
      history.push(`solve ${step}`)
      await tab.solve(solutionOf(step))
      solved.add(step)
      if (random.chance(700)) await tab.code.nextStep(tab.page).then(() => tab.settle())
    }
    const name = names[random.below(names.length)]!
    history.push(name)
    const front = await actions[name]!(tab, random)
    if (front instanceof HomeworkTab) tab = front
    await until(() => expect(tab.stepsDoneInMenu(), history.join()).toEqual(earned()))
  }
  expect(await tab.stepsDoneInResult(), history.join()).toEqual(earned())
})
