import { afterEach, describe, expect, it } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { Caption } from '#engine/lab/explanations/caption'
import { isNews } from '#engine/lab/explanations/caption'
import type { RunHistory } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { applyCaptionChange, captionChange } from './caption-changes'
import { Engine } from './engine'
import { captionWatchDelay } from './timeouts'

const open: Engine[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.close()
})

function createSession(past?: RunHistory): Engine {
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const session = new Engine({ spec: defaultSpec, speed: 0, past, onFailure })
  open.push(session)
  return session
}

/** Starts a session, and receives its captions as the page does. */
async function observe(past?: RunHistory) {
  const session = createSession(past)
  let sent: readonly Caption[] = []
  let received: readonly Caption[] = []
  session.subscribeCaptions((captions) => {
    received = applyCaptionChange(received, structuredClone(captionChange(sent, captions)))
    sent = captions
  })
  await session.booted
  return { session, news: () => received.filter(isNews) }
}

const type = (line: string): LabCommand => ({ type: 'typeLine', session: 'test', line })
const next: LabCommand = { type: 'step', to: 'caption' }
const createWeb = type('kubectl create deployment web --image=nginx:1.27 --replicas=3')

describe('captions', () => {
  it('come along with a replayed run, and leave its trace unchanged', async () => {
    const first = await observe()
    await first.session.command([
      createWeb,
      { type: 'advance', by: '20s' },
      { type: 'powerOff', machine: 'worker-2' },
      { type: 'advance', by: '70s' },
      type('kubectl scale deployment web --replicas=4'),
      { type: 'advance', by: '10s' },
    ])
    const run = await first.session.run()
    const second = await observe(JSON.parse(JSON.stringify(run)))
    const withoutIds = (captions: readonly Caption[]) => captions.map((one) => ({ ...one, id: 0 }))
    expect(withoutIds(second.news()).slice(1)).toEqual(withoutIds(first.news()).slice(1))
    expect(second.news().map(({ text }) => text)).toEqual([
      'The cluster is ready: 3 masters, 3 workers.',
      'Deployment web was created.',
      'web runs nginx:1.27 in 3 pods.',
      'worker-2 was powered off.',
      'worker-2 has sent no heartbeat for 50 s, so it is NotReady.',
      'web was scaled up from 3 to 4 pods.',
    ])
    const workload = 'Deployment default/web'
    for (const request of [{ kind: 'incidents' }, { kind: 'history', workload }] as const) {
      const replayed = await second.session.inspect(request)
      expect(replayed?.kind).toBe(request.kind)
      expect(replayed).toEqual(await first.session.inspect(request))
    }
    const unobserved = createSession(run)
    expect((await unobserved.run()).traceHash).toBe(run.traceHash)
  })

  it("are published before a command's result", async () => {
    const { session, news } = await observe()
    for (const machine of ['worker-1', 'worker-2']) {
      await session.command([{ type: 'powerOff', machine }])
      expect(news().at(-1)?.text).toMatch(new RegExp(`${machine} (was|were) powered off`))
    }
  })

  it("don't call the cluster's first node controller a new one", async () => {
    const { session, news } = await observe()
    await session.command([{ type: 'powerOff', machine: 'worker-2' }, next])
    expect(news().at(-1)?.text).toMatch(
      /^worker-2 has sent no heartbeat for 5\d s, so it is NotReady/,
    )
  })

  it('are stepped to one at a time, until none comes', async () => {
    const { session, news } = await observe()
    await session.command([createWeb])
    const [result] = await session.command([next])
    expect(news().at(-1)).toMatchObject({
      reason: 'Ready',
      time: (result?.time ?? 0) - captionWatchDelay,
    })
    const [last] = await session.command([next])
    expect(last).toMatchObject({ ok: false, error: 'nothing happened within 1 min' })
  })

  it('are awaited for long only while something is under way', async () => {
    const { session, news } = await observe()
    await session.command([createWeb, next, { type: 'powerOff', machine: 'worker-2' }, next, next])
    expect(news().at(-1)?.text).toContain('evicted')
    const stop = 'sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp'
    await session.command([
      type(`for n in 1 2 3; do ssh master-$n ${stop}; done; sleep 60`),
      type('kubectl scale deployment web --replicas=4; sleep 60'),
    ])
    const [last] = await session.command([next])
    expect(last).toMatchObject({ ok: false, error: 'nothing happened within 1 min' })
  })
})
