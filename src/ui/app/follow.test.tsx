// @vitest-environment jsdom
// Follow, Why and going back, with real engines in this thread and the page's own panel.
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import * as extras from '../../cluster/extras'
import { Session as Engine } from '../../hosts/engine/session'
import { defaultSpec } from '../../lab/spec'
import { startProgram } from '../commands/kubectl'
import { followNextInput, type StoryMove, stepStory } from '../commands/story'
import FollowPanel from '../follow/follow-panel'
import { usePlayback } from '../follow/playback-state'
import StoryDriver from '../follow/story-driver'
import { useVisit } from '../session/runs/visit'
import { SessionProvider } from '../session/session'
import { useStory } from '../session/story-state'
import { type StartEngine, useRun } from './use-run'

const spec = { ...defaultSpec, workers: 2 }
const CREATE = ['kubectl', 'create', 'deployment', 'web', '--image=nginx:1.27']

let root: Root
let page: ReturnType<typeof useRun>
let engines: Engine[]
/** For each render of the page, the number of Nodes in its session and the state of its API probe. */
let renders: { readonly nodes: number; readonly api: string }[]

const startEngine: StartEngine = (spec, { past, speed = 1 } = {}) => {
  const lab = new Engine({
    spec,
    past,
    speed,
    loadExtras: async () => extras,
    onFailure: expect.fail,
  })
  engines.push(lab)
  return { lab, transport: lab.transport, onFailure: () => {}, close: () => lab.close() }
}

function Page({ engine }: { readonly engine: ReturnType<StartEngine> }) {
  page = useRun({ spec, id: undefined }, engine, startEngine)
  const { cluster, api } = page.session
  renders.push({ nodes: cluster.nodes.all().length, api: api.get().state })
  const isOpen = useStory((state) => state.request !== undefined)
  return (
    <SessionProvider value={page.session}>
      <FollowPanel key={page.session.id} />
      {isOpen && <StoryDriver />}
    </SessionProvider>
  )
}

const until = (assertion: () => unknown) => vi.waitFor(assertion, { timeout: 50_000, interval: 10 })
const state = () => page.session.engine.lab.state()
const rows = () => usePlayback.getState().story?.rows ?? []
const listedRows = () => document.querySelectorAll('[data-testid="follow-row"]').length
const replicaSets = () =>
  page.session.cluster.replicaSets.all().filter(({ metadata }) => metadata.namespace === 'default')

function untilAt(position: number) {
  const expected = { position, isLoaded: true, isMoving: false }
  return until(() => expect(usePlayback.getState()).toMatchObject(expected))
}

async function move(to: StoryMove, position: number): Promise<void> {
  stepStory(to)
  await untilAt(position)
}

async function createAndFollow(): Promise<void> {
  await followNextInput(page.session)
  startProgram(
    page.session,
    { command: CREATE, staysPaused: true, write: { args: CREATE.slice(1) } },
    {},
  )
  await until(() => expect(useStory.getState().arrow?.number).toBe(1))
}

beforeEach(async () => {
  Element.prototype.scrollIntoView = () => {}
  engines = []
  renders = []
  root = createRoot(document.body.appendChild(document.createElement('div')))
  root.render(<Page engine={startEngine(spec, { speed: 0.1 })} />)
  await engines[0]!.booted
  await until(() => expect(page.session.cluster.isListed()).toBe(true))
})

afterEach(() => {
  useStory.getState().close()
  useVisit.getState().present?.close()
  page.session.close()
  root.unmount()
})

it('steps to each row and back by replay, and returns to the present and its speed', async () => {
  const present = page.session
  await createAndFollow()
  const times = [(await state()).time]
  for (const position of [1, 2, 3, 4]) {
    await move('next', position)
    times.push((await state()).time)
  }
  await until(() => expect(replicaSets()).toHaveLength(1))

  await move(0, 0)
  expect(page.isVisit).toBe(true)
  expect((await state()).time).toBe(times[0])
  expect(replicaSets()).toHaveLength(0)
  await until(() => expect(listedRows()).toBe(5))

  for (const position of [1, 2, 3, 4]) {
    await move('next', position)
    expect((await state()).time).toBe(times[position])
  }
  expect(engines).toHaveLength(2)
  expect(page.session).toBe(present)

  await move(0, 0)
  useStory.getState().close()
  await until(async () => expect((await state()).speed).toBe(0.1))
  expect(page.session).toBe(present)
})

it('starts a past change at its first row, ends the story, and closes it with the run', async () => {
  await page.session.engine.lab.command([
    { type: 'typeLine', session: 'test', line: CREATE.join(' ') },
    { type: 'settle' },
  ])
  const object = { kind: 'Deployment', namespace: 'default', name: 'web' }
  useStory.getState().follow({ type: 'object', object })
  await until(() => expect(useStory.getState().arrow?.number).toBe(1))
  expect(page.isVisit).toBe(true)
  await until(() => expect(listedRows()).toBe(1))

  await move(rows().length, rows().length)
  expect(page.isVisit).toBe(false)
  await until(() => expect(document.body.textContent).toContain('Nothing more follows for now.'))

  await page.switchRun({ spec, id: undefined })
  expect(useStory.getState().request).toBeUndefined()
  await until(() => expect(page.session.engine.lab).toBe(engines.at(-1)))
})

it('never shows an empty or starting cluster when going back, even without an etcd quorum', async () => {
  const results = await page.session.engine.lab.command([
    { type: 'powerOff', machine: 'master-1' },
    { type: 'powerOff', machine: 'master-2' },
    { type: 'advance', by: '2s' },
  ])
  await until(() => expect(page.session.api.get().state).not.toBe('starting'))
  renders = []
  useVisit.getState().goBack?.(results[1]!.time)
  await until(() => expect(page.isVisit).toBe(true))
  expect(renders.filter(({ nodes, api }) => nodes !== 5 || api === 'starting')).toEqual([])
})
