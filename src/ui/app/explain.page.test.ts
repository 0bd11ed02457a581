// Explain, Apply step by step and going back.
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { engines } from '../../testing/page/lifecycle'
import { renderPage, type TestPage } from '../../testing/page/page'
import { startProgram } from '../commands/kubectl'
import { explainNextInput, type StoryMove, stepStory } from '../commands/story'
import { playbackStore } from '../explain-panel/playback-state'
import { goBack } from '../session/runs/rewind'
import { switchRun } from '../session/runs/switch-run'
import { storyStore } from '../session/teaching/story-state'
import { directionStore } from '../session/view/direction-state'

const CREATE = ['kubectl', 'create', 'deployment', 'web', '--image=nginx:1.27']

let page: TestPage

const currentRun = () => page.owner.run
const isRewind = () => currentRun().isRewind
const state = () => page.session.engine.lab.state()
const rows = () => playbackStore(page.owner).getState().story?.rows ?? []
const listedRows = () => page.all('follow-row').length
const replicaSets = () =>
  page.session.cluster.replicaSets.all().filter(({ metadata }) => metadata.namespace === 'default')

function untilAt(position: number) {
  const expected = { position, isLoaded: true, isMoving: false }
  return page.shows(() => expect(playbackStore(page.owner).getState()).toMatchObject(expected))
}

async function move(to: StoryMove, position: number): Promise<void> {
  stepStory(page.owner, to)
  await untilAt(position)
}

async function createAndFollow(): Promise<void> {
  await explainNextInput(page.session)
  startProgram(
    page.session,
    { command: CREATE, staysPaused: true, write: { args: CREATE.slice(1) } },
    {},
  )
  await page.shows(() => expect(storyStore(page.owner).getState().arrow?.number).toBe(1))
}

beforeEach(async () => {
  page = await renderPage({ spec: { workers: 2 }, run: { speed: 0.1 } })
})

it('steps to each row and back without a replay, and returns to the present and its speed', async () => {
  const present = page.session
  await createAndFollow()
  const times = [(await state()).time]
  for (const position of [1, 2, 3, 4]) {
    await move('next', position)
    times.push((await state()).time)
  }
  await page.shows(() => expect(replicaSets()).toHaveLength(1))

  await move(0, 0)
  expect(isRewind()).toBe(true)
  expect((await state()).time).toBe(times[0])
  expect(replicaSets()).toHaveLength(0)
  await page.shows(() => expect(listedRows()).toBe(5))

  for (const position of [1, 2, 3, 4]) {
    await move('next', position)
    expect((await state()).time).toBe(times[position])
  }
  expect(engines).toHaveLength(1)
  expect(page.session).toBe(present)

  await move(0, 0)
  storyStore(page.owner).getState().close()
  await page.shows(async () => expect((await state()).speed).toBe(0.1))
  expect(page.session).toBe(present)
})

it('explains a past change in the present, steps through it, ends the story, and closes it with the run', async () => {
  await page.session.engine.lab.command([
    { type: 'typeLine', session: 'test', line: CREATE.join(' ') },
    { type: 'settle' },
  ])
  const object = { kind: 'Deployment', namespace: 'default', name: 'web' }
  const { shown } = directionStore(page.owner).getState()
  storyStore(page.owner).getState().explain({ type: 'object', object })
  await page.shows(() => expect(listedRows()).toBeGreaterThan(5))
  expect([isRewind(), (await state()).speed]).toEqual([false, 0.1])
  expect(directionStore(page.owner).getState().shown).toBe(shown)
  expect(page.get('follow-next').getAttribute('aria-disabled')).toBe('false')
  await page.click('follow-next')
  await page.shows(() => expect(storyStore(page.owner).getState().arrow?.number).toBe(1))
  expect(isRewind()).toBe(true)

  const stage = page.all('page')[0]
  const last = rows().length - 1
  await move(last, last)
  for (let count = 0; count < 3; count++) stepStory(page.owner, 'back')
  await untilAt(last - 3)
  expect((await state()).time).toBe(rows()[last - 3]!.moment)
  expect(engines).toHaveLength(2)
  expect(page.all('page')[0]).toBe(stage)

  await move(rows().length, rows().length)
  expect(isRewind()).toBe(false)
  await move('next', rows().length)
  await page.shows(() =>
    expect(document.body.textContent).toContain('Nothing more follows for now.'),
  )

  await switchRun(currentRun(), { spec: page.session.spec, id: undefined })
  expect(storyStore(page.owner).getState().request).toBeUndefined()
  await page.shows(() => expect(page.session.engine.lab).toBe(engines.at(-1)))
  expect(engines.filter(({ driver }) => !driver.isStopped)).toHaveLength(1)
})

it('never shows an empty or starting cluster when going back, even without an etcd quorum', async () => {
  const results = await page.session.engine.lab.command([
    { type: 'powerOff', machine: 'master-1' },
    { type: 'powerOff', machine: 'master-2' },
    { type: 'advance', by: '2s' },
  ])
  await page.shows(() => expect(page.session.api.get().state).not.toBe('starting'))
  const renders: { readonly nodes: number; readonly api: string }[] = []
  onTestFinished(
    page.owner.subscribe(() => {
      const { cluster, api } = page.session
      renders.push({ nodes: cluster.nodes.all().length, api: api.get().state })
    }),
  )
  void goBack(currentRun(), results[1]!.time)
  await page.shows(() => expect(isRewind()).toBe(true))
  expect(renders).not.toEqual([])
  expect(renders.filter(({ nodes, api }) => nodes !== 5 || api === 'starting')).toEqual([])
})

it("opens each actor's close-up until the user closes it", async () => {
  const opened = () => directionStore(page.owner).getState().shown.open
  await createAndFollow()
  await page.click(page.role('switch', 'Show close-ups'))
  expect(opened()?.kind).toBe('api-server')
  const seen = new Set<string>()
  for (let position = 1; opened()?.kind !== 'pod'; position++) {
    await move('next', position)
    await page.wait()
    seen.add(`${opened()?.kind} ${opened()?.objects?.resource}`)
  }
  expect([...seen].slice(-4)).toEqual([
    'controller deployments',
    'controller replicasets',
    'scheduler pods',
    'pod pods',
  ])
  await page.click(page.role('button', 'Close the close-up'))
  await move('next', playbackStore(page.owner).getState().position + 1)
  await page.wait()
  expect(opened()).toBeUndefined()
})
