import { afterEach, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { ObjectList } from '#engine/client/api-client'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { NextRowResult, StoryAnchor, StoryRow } from '#engine/lab/explanations/story'
import { shellPath } from '#engine/lab/lab'
import type { RunHistory } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'
import { firstExample } from '../../ui/editor/examples/first'
import { Engine } from './engine'

const open: Engine[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.close()
})

async function startSession(past?: RunHistory): Promise<Engine> {
  const session = new Engine({ spec: defaultSpec, speed: 0, past, onFailure: expect.fail })
  open.push(session)
  await session.booted
  if (!past) await session.command([{ type: 'settle' }])
  return session
}

const nextInput = ({ cluster }: Engine): StoryAnchor => ({
  type: 'input',
  since: cluster.sim.now + 1,
})

/** Starts a program as "Apply step by step" does, and returns the anchor of its story. */
async function start(session: Engine, command: readonly string[]): Promise<StoryAnchor> {
  const anchor = nextInput(session)
  const body = { files: { 'web.yaml': firstExample.yaml }, staysPaused: true }
  session.transport.connect({ method: 'POST', path: shellPath, command, body }, () => {})
  await session.command([])
  return anchor
}

const apply = (session: Engine) => start(session, ['kubectl', 'apply', '-f', 'web.yaml'])

async function perform(session: Engine, command: LabCommand): Promise<StoryAnchor> {
  const anchor = nextInput(session)
  await session.command([command])
  return anchor
}

/** Presses Next until there is no further row. `onRow` runs at each row's moment. */
async function stepThrough(
  session: Engine,
  anchor: StoryAnchor,
  onRow?: (row: StoryRow) => Promise<void>,
): Promise<NextRowResult> {
  for (let rowCount = 0; ; rowCount++) {
    const result = await session.nextRow({ anchor, rowCount })
    const row = result.story?.rows[rowCount]
    if (!row) return result
    expect(result).toMatchObject({ status: 'row', time: row.moment })
    await onRow?.(row)
  }
}

/** Lists a collection from an API server's watch cache, which is what the stage shows. */
function watched<T>(session: Engine, path: string): Promise<readonly T[]> {
  const request = { method: 'GET', path, query: { resourceVersion: '0' } } as const
  return session.transport
    .send<ObjectList<never>>(request)
    .then(({ body }) => (body as ObjectList<never>).items)
}

it('steps from a manifest to its traffic rules, and shows no effect before its row', async () => {
  const session = await startSession()
  const before = session.cluster.sim.now
  const anchor = await apply(session)
  expect(session.cluster.sim.now).toBe(before + 1)
  const seen: string[] = []
  const end = await stepThrough(session, anchor, async ({ actor, text }) => {
    const sets = await watched(session, '/apis/apps/v1/namespaces/default/replicasets')
    const pods = await watched<Pod>(session, '/api/v1/namespaces/default/pods')
    const has = (test: (pod: Pod) => unknown) => pods.some(test)
    const stages = [
      sets.length > 0 && 'set',
      pods.length > 0 && 'pod',
      has(({ spec }) => spec.nodeName) && 'bound',
      has(({ status }) => status.containerStatuses?.[0]?.ready) && 'ready',
    ]
    const verb = /accepted|stored|created|chose|pulled|started|reported|added|wrote/.exec(text)
    seen.push(`${actor} ${verb}: ${stages.filter((stage) => stage).join(' ')}`.trim())
  })
  expect(seen).toEqual([
    'API server accepted:',
    'etcd stored:',
    'Deployment controller created: set',
    'ReplicaSet controller created: set pod',
    'Scheduler chose: set pod bound',
    'Kubelet pulled: set pod bound',
    'Kubelet started: set pod bound',
    'Kubelet reported: set pod bound ready',
    'EndpointSlice controller added: set pod bound ready',
    'kube-proxy wrote: set pod bound ready',
  ])
  expect(end.status).toBe('settled')
  expect(end.time - before).toBeLessThan(seconds(20))
})

it('shows the pod at the row that created it, whenever the manifest is applied', async () => {
  const session = await startSession()
  const podCounts: number[] = []
  for (let round = 0; round < 6; round++) {
    const anchor = await apply(session)
    for (let rowCount = 0; rowCount < 4; rowCount++) await session.nextRow({ anchor, rowCount })
    podCounts.push((await watched(session, '/api/v1/namespaces/default/pods')).length)
    await session.command([
      { type: 'advance', by: '3s' },
      { type: 'typeLine', session: 'test', line: 'kubectl delete -f web.yaml' },
      { type: 'advance', by: `${4000 + round * 137}ms` },
    ])
  }
  expect(podCounts).not.toContain(0)
})

it('leaves a run that replays to the same trace hash and the same story', async () => {
  const session = await startSession()
  const anchor = await apply(session)
  const { story } = await stepThrough(session, anchor)
  const run = await session.run()
  const replayed = await startSession(run)
  expect((await replayed.run()).traceHash).toBe(run.traceHash)
  expect(await replayed.story({ question: 'follow', anchor })).toEqual(story)
})

it("waits out a fault's timeouts", async () => {
  const session = await startSession()
  await stepThrough(session, await apply(session))
  const [pod] = await watched<Pod>(session, '/api/v1/namespaces/default/pods')
  const anchor = await perform(session, { type: 'powerOff', machine: pod?.spec.nodeName ?? '' })
  const { status, story } = await stepThrough(session, anchor)
  const rows = story?.rows ?? []
  const replacement = rows.find(({ actor }) => actor === 'ReplicaSet controller')
  expect(status).toBe('settled')
  expect((replacement?.time ?? 0) - (rows[0]?.time ?? 0)).toBeGreaterThan(minutes(5))
})

it('gives up on a crash loop, and does not call it settled', async () => {
  const session = await startSession()
  const anchor = await start(session, [
    'kubectl',
    'run',
    'a',
    '--image=busybox:1.36',
    '--',
    'false',
  ])
  const { status, story } = await stepThrough(session, anchor)
  expect(status).toBe('timedOut')
  expect(story?.rows.at(-1)?.text).toMatch(/This happened \d+ more times/)
})

it('waits for a line that is still running, and can be cancelled', async () => {
  const session = await startSession()
  const anchor = await start(session, [
    'sh',
    '-c',
    'sleep 100; kubectl create configmap a; sleep 9999',
  ])
  expect((await session.nextRow({ anchor, rowCount: 0 })).status).toBe('row')
  const waiting = session.nextRow({ anchor, rowCount: 2 })
  await session.state()
  session.cancel()
  expect((await waiting).status).toBe('cancelled')
})

it('reports an anchor that never happens', async () => {
  const session = await startSession()
  const result = await session.nextRow({ anchor: nextInput(session), rowCount: 0 })
  expect(result).toMatchObject({ status: 'settled', story: undefined })
})
