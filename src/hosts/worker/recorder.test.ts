import { expect, it, onTestFinished } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { ObjectList } from '#engine/client/api-client'
import type { Moment, RecordingPlan } from '#engine/lab/runs/moment'
import type { RunHistory } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from './engine'

async function start(past?: RunHistory, plan?: RecordingPlan): Promise<Engine> {
  const spec = { ...defaultSpec, workers: 1 }
  const session = new Engine({ spec, speed: 0, past, onFailure: expect.fail })
  onTestFinished(() => session.close())
  session.subscribeCaptions(() => {})
  session.record(plan)
  await session.booted
  return session
}

/** `settled` depends on how often it was polled, and a replay adds a speed input to the past. */
const comparable = (moment?: Moment) => ({
  ...moment,
  past: 0,
  state: { ...moment?.state, settled: 0 },
})

it('records at each caption what a replay has there, and leaves the run unchanged', async () => {
  const live = await start(undefined, { captions: true })
  const line = 'kubectl create deploy web --image=nginx; kubectl expose deploy web --port=80'
  await live.command([
    { type: 'typeLine', session: 'test', line },
    { type: 'advance', by: '10s' },
    { type: 'powerOff', machine: 'master-1' },
    { type: 'powerOff', machine: 'master-2' },
    { type: 'advance', by: '15s' },
  ])
  const times = await live.recordedTimes()
  const embedded = await start(await live.run(), { captions: true })
  expect(await embedded.recordedTimes()).toEqual(times)
  const moments = await Promise.all(times.map(async (time) => (await embedded.moment(time))!))
  const countOff = ({ state }: Moment) =>
    state.machines.filter(({ power }) => power === 'off').length
  const withPod = moments.find(({ objects }) =>
    objects.some(({ kind, metadata }) => kind === 'Pod' && metadata.namespace === 'default'),
  )!

  for (const moment of [withPod, moments.find((one) => countOff(one) === 1)!, moments.at(-1)!]) {
    const replayed = await start(moment.past)
    expect(comparable(moment)).toEqual(comparable(await replayed.moment()))
    if (moment !== withPod) continue
    const { body } = await replayed.transport.send({ method: 'GET', path: '/api/v1/pods' })
    expect(moment.objects.filter(({ kind }) => kind === 'Pod')).toMatchObject(
      (body as ObjectList<Pod>).items,
    )
    expect(Object.values(moment.inspections).map((one) => one?.kind)).toEqual(
      expect.arrayContaining(['pod', 'service', 'controller', 'raft', 'apiRequests']),
    )
    expect(Object.values(moment.responses)).not.toContain(undefined)
  }
})
