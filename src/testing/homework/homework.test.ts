// A step that was earned stays in the result, until the student restarts the lesson and confirms.
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { predictedChoices } from '#teaching/lessons/predictions/stored-choice'
import { findRevision } from '#teaching/lessons/revisions'
import { storeRunFile } from '../../ui/lessons/stored-run-file'
import { allRuns, setRunName } from '../../ui/session/runs/storage'
import lessonText from '../stored/testdata/0.1.0/lesson.md?raw'
import linkText from '../stored/testdata/0.1.0/lesson-link.txt?raw'
import oldProgress from '../stored/testdata/0.1.0/progress.json?raw'
import sampleLink from '../stored/testdata/lesson-link-1.txt?raw'
import sampleProgress from '../stored/testdata/progress-2.json?raw'
import { HomeworkTab, resetBrowser, until } from './tab'

const link = linkText.trim()
const SCALE = 'kubectl scale deployment board --replicas=2'
const CREATE = 'kubectl create configmap message --from-literal=text=café'

beforeEach(resetBrowser)
afterAll(resetBrowser)

async function solveFirstStep(): Promise<HomeworkTab> {
  const tab = await HomeworkTab.open(link)
  await tab.solve(SCALE)
  await tab.openStep(1)
  return tab
}

async function configMapsIn({ run }: HomeworkTab) {
  return (await run.present.engine.lab.objects(['ConfigMap'])).map(({ metadata }) => metadata.name)
}

it('keeps a finished lesson that was opened in a second tab', async () => {
  const first = await solveFirstStep()
  await first.solve(CREATE)
  const second = await HomeworkTab.open(link)
  await first.close()
  await second.close()
  const third = await HomeworkTab.open(link)
  expect(await configMapsIn(third)).toContain('message')
  await third.expectEarned([0, 1])
  expect((await third.code.collectResult(third.lesson)).runs).toHaveLength(1)
})

it('keeps the steps through an earlier step and a step link, until a confirmed restart', async () => {
  const tab = await solveFirstStep()
  await tab.solve(CREATE)
  await setRunName(tab.run.start.id!, 'Mine')
  await tab.openStep(0)
  await tab.expectEarned([0, 1])
  expect(await allRuns()).toContainEqual(expect.objectContaining({ name: 'Mine' }))

  await tab.follow(`${link}&step=2`)
  expect(tab.lesson.status.step).toBe(1)
  tab
    .menu()
    .find(({ id }) => id === 'restart')
    ?.run()
  await tab.expectEarned([0, 1])

  const { dialog } = tab.code.actionDialogStore(tab.page.shown).getState()
  if (dialog?.kind !== 'confirm') expect.fail('the page asked for no confirmation')
  dialog.run()
  await tab.expectEarned([])
})

it('moves the earned steps to another browser, although the attempt no longer has them', async () => {
  const home = await solveFirstStep()
  await home.openStep(0)
  const file = await home.saveProgress()
  await resetBrowser()
  const school = await HomeworkTab.open()
  await school.openProgress(file)
  await school.follow(link)
  await school.expectEarned([0])
})

it.each(['sessionStorage', 'localStorage', 'indexedDB'])(
  'works and warns without %s',
  async (kind) => {
    const deny = () => {
      throw new DOMException('Access is denied', 'SecurityError')
    }
    const blocked = { getItem: deny, setItem: deny, removeItem: deny, open: deny }
    vi.stubGlobal(kind, blocked)
    const tab = await HomeworkTab.open(link, kind === 'sessionStorage' ? blocked : undefined)
    expect(tab.code.persistenceStatusStore(tab.page).getState().failure).toBeDefined()
    await tab.solve(SCALE)
    await tab.openStep(0)
    await tab.expectEarned([0])
  },
)

describe('after an update', () => {
  it('a reload continues the attempt, in a run that can be verified', async () => {
    const before = await solveFirstStep()
    await before.type('kubectl create configmap draft')
    vi.stubEnv('KUBARIUM_ENGINE', 'next')
    const tab = await before.reload()
    expect(tab.code.ENGINE_VERSION).toBe('next')
    expect(await tab.run.present.engine.lab.restoreReport()).toBeUndefined()
    expect(await configMapsIn(tab)).toContain('draft')
    await tab.solve(CREATE)
    await tab.expectEarned([0, 1])
  })

  it("an attempt continues on the lesson's new Start, and a divergence is reported", async () => {
    const tab = await HomeworkTab.open()
    const openWithStart = async (line: string) => {
      await tab.code.openLesson(tab.page, {
        id: 'board',
        text: lessonText.replace('kubectl rollout', `${line}\n$&`),
      })
      await tab.settle()
    }
    await openWithStart('true')
    await tab.solve(SCALE)
    await tab.openStep(1)
    await tab.type('kubectl create configmap draft')

    await openWithStart('kubectl create configmap added')
    expect(await configMapsIn(tab)).toEqual(expect.arrayContaining(['added', 'draft']))
    expect(tab.code.lessonErrorStore(tab.page).getState().message).toBe('')

    await openWithStart('kubectl create configmap draft')
    expect(tab.code.lessonErrorStore(tab.page).getState().message).toMatch(/couldn't repeat.*draft/)
    await tab.expectEarned([0])
  })
})

it('a built-in lesson whose tasks have changed keeps the earned steps, and no other', async () => {
  const tab = await HomeworkTab.open()
  const text = await findRevision('cluster', '7e2c0faff691')!.loadText()
  await tab.code.openLesson(tab.page, { id: 'cluster', text })
  await tab.settle()
  for (const step of [0, 1, 2]) {
    tab.code.answerQuestion(tab.page, step === 1 ? 2 : 0)
    const [script] = solutionMoves(tab.lesson.lesson.steps[step]!)
    await tab.solve(script!.text.replaceAll('\n', '; '))
    await tab.openStep(step + 1)
  }
  await tab.follow('#lesson=cluster')
  expect(tab.lesson.source.text).not.toBe(text)
  expect(tab.lesson.status.step).toBe(3)
  expect(tab.code.lessonErrorStore(tab.page).getState().message).toBe('')
  await tab.expectEarned([0, 1, 2])
  await tab.solve('for n in 1 2 3; do lab powerOff master-$n; done')
  await tab.expectEarned([0, 1, 2, 3])
  // Only the second step still has its question.
  const { steps } = tab.code.progressIn(tab.page, 'cluster')
  expect(await predictedChoices(tab.lesson.lesson, steps)).toEqual([
    undefined,
    2,
    undefined,
    undefined,
  ])
})

it('opens a progress file of format 2', async () => {
  const tab = await HomeworkTab.open()
  await tab.openProgress(sampleProgress)
  await tab.follow(sampleLink.trim())
  await tab.expectEarned([0, 1, 2])
})

describe('the progress of version 0.1.0', () => {
  it('opens from a file, with its steps in the results', async () => {
    const tab = await HomeworkTab.open()
    await tab.openProgress(oldProgress)
    await tab.follow(link)
    expect(tab.lesson.lesson.title).toBe('Two copies of the notice board')
    expect(tab.code.hasSolution(tab.lesson)).toBe(false)
    await tab.expectEarned([0, 1])
    await tab.follow('#lesson=healthy-pods-no-site')
    expect(await tab.stepsDoneInResult()).toEqual([0])
    await tab.follow('#lesson=pods')
    expect(tab.lesson.status.step).toBe(1)
    await tab.expectEarned([0])
    expect(tab.code.lessonErrorStore(tab.page).getState().message).toBe('')
  })

  it('in the browser keeps its steps when their runs are deleted', async () => {
    const { format, lessons, runs } = JSON.parse(oldProgress)
    localStorage.setItem('kubarium.lessons', JSON.stringify({ format, lessons }))
    for (const id of Object.keys(runs)) await storeRunFile(runs[id], id)
    const tab = await HomeworkTab.open()
    await until(() => expect(localStorage.getItem('kubarium.lessons')).not.toContain('"format":1'))
    await tab.code.deleteUnlockedRuns()
    await tab.follow(`${link}&step=1`)
    await tab.expectEarned([0, 1])
  })

  it("opens a new cluster if its run can't be replayed, and keeps that run in the result", async () => {
    const tab = await HomeworkTab.open()
    await tab.openProgress(oldProgress.replace('"type":"speed","speed":10', '"type":"removed"'))
    await tab.follow(link)
    expect(tab.code.lessonErrorStore(tab.page).getState().message).toMatch(/can't play action/)
    expect(tab.stepsDoneInMenu()).toEqual([0, 1])
    expect((await tab.code.collectResult(tab.lesson)).runs).toMatchObject([
      { engine: '0d67e1d7f786' },
    ])
  })

  it('opens after a failed download of its revision is retried', async () => {
    const tab = await HomeworkTab.open()
    const download = vi
      .fn(fetch)
      .mockImplementationOnce(fetch)
      .mockRejectedValueOnce(new TypeError())
    vi.stubGlobal('fetch', download)
    await tab.openProgress(oldProgress)
    expect(download).not.toHaveBeenCalled()
    await tab.code.openLessonLink(tab.page, '#lesson=pods')
    await tab.settle()
    expect(tab.lesson.status.step).toBe(1)
    expect(download).toHaveBeenCalledTimes(3)
  })

  it('marks a step whose run that version had lost', async () => {
    const progress = JSON.parse(oldProgress)
    progress.lessons.pods.steps[1] = { isDone: true }
    const tab = await HomeworkTab.open()
    await tab.openProgress(JSON.stringify(progress))
    await tab.follow('#lesson=pods')
    expect(tab.menu()[1]?.label).toMatch(/solve again/)
    await tab.expectEarned([0])
  })
})
