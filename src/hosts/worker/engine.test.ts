import { afterEach, describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { LinkMessage } from '#engine/lab/inspections/inspection'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import { seconds } from '#engine/sim/time'
import { Engine } from './engine'
import { Standby } from './standby'

const open: Engine[] = []

async function startSession(changes: Partial<ClusterSpec> = {}): Promise<Engine> {
  const spec = { ...defaultSpec, masters: 1, workers: 1, ...changes }
  const session = new Engine({
    spec,
    speed: 0,
    onFailure: (message) => {
      throw new Error(message)
    },
  })
  open.push(session)
  expect(await session.booted).toBe(true)
  return session
}

afterEach(() => {
  for (const session of open.splice(0)) session.close()
})

describe('a session', () => {
  it('advances to a time, and stays put if that time has passed', async () => {
    const session = await startSession()
    const { time } = await session.state()
    const moments = [time + seconds(5), time, time + 40 * 24 * 3_600_000_000]
    const results = await session.command(
      moments.map((moment) => ({ type: 'advanceTo', time: moment }) as const),
    )
    expect(results).toEqual([
      { ok: true, time: time + seconds(5) },
      { ok: true, time: time + seconds(5) },
      { ok: false, time: time + seconds(5), error: 'that moment is more than 30 days away' },
    ])
  })

  it("doesn't let a fast clock shorten the timeout of a watch", async () => {
    const session = await startSession()
    const request = {
      method: 'GET',
      path: '/api/v1/pods',
      query: { watch: 'true', timeoutSeconds: '6' },
    } as const
    const ends: number[] = []
    session.driver.speed = 10
    session.transport.watch(request, {
      onEvent: () => {},
      onClose: ({ status }) => ends.push(status),
    })
    session.driver.speed = 0
    await session.command([{ type: 'advance', by: '59s' }])
    expect(ends).toEqual([])
    await session.command([{ type: 'advance', by: '2s' }])
    expect(ends).toEqual([200])
  })

  it('steps to the exact event of an API write, at the same time on every run', async () => {
    const times: number[] = []
    for (let run = 0; run < 2; run++) {
      const session = await startSession()
      const before = session.cluster.revision
      const [result] = await session.command([{ type: 'step', to: 'apiWrite' }])
      expect(result?.ok).toBe(true)
      const written = result?.ok ? (result.written ?? []) : []
      expect(written).toHaveLength(session.cluster.revision - before)
      expect(written).toContainEqual(expect.stringMatching(/^\/registry\//))
      times.push(result?.time ?? 0)
    }
    expect(times[0]).toBe(times[1])
  })

  it('steps through the writes of a Deployment, and names the writer of each', async () => {
    const session = await startSession()
    await session.command([{ type: 'settle' }])
    const labels = { app: 'web' }
    const template = {
      metadata: { labels },
      spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
    }
    const spec = { selector: { matchLabels: labels }, template }
    const body = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec }
    const path = '/apis/apps/v1/namespaces/default/deployments'
    const created = session.transport.send({ method: 'POST', path, body })
    const summaries: string[] = []
    while (summaries.length < 20 && !/^kubelet.* ready/i.test(summaries.at(-1) ?? '')) {
      const [result] = await session.command([{ type: 'step', to: 'objectWrite' }])
      summaries.push(result?.ok ? `${result.summary}` : 'no write')
    }
    expect(await created).toMatchObject({ status: 201 })
    expect(summaries.join(' ')).toMatch(
      /^You created Deployment web.*Deployment controller created ReplicaSet.*ReplicaSet controller created pod web….*Scheduler [^.]*worker-1/,
    )
    expect(summaries.at(-1)).toMatch(/^kubelet .*pod web…\w+.* ready/i)
    expect(summaries.join()).not.toMatch(/Event|Lease|ingress|no write/)
  })

  it('times out waiting for an API write when etcd has no quorum', async () => {
    const session = await startSession({ masters: 3 })
    const results = await session.command([
      { type: 'powerOff', machine: 'master-1' },
      { type: 'powerOff', machine: 'master-2' },
      { type: 'advance', by: '5s' },
      { type: 'step', to: 'apiWrite' },
    ])
    expect(results.at(-1)).toMatchObject({ ok: false, error: 'nothing was written within 600 s' })
  })

  it('cancels only the running command', async () => {
    const session = await startSession()
    const { time } = await session.state()
    const pending = session.command([
      { type: 'advance', by: '720h' },
      { type: 'advance', by: '1s' },
    ])
    await new Promise((resolve) => setTimeout(resolve, 50))
    session.cancel()
    const [cancelled, next] = await pending
    expect(cancelled).toMatchObject({ ok: false, error: 'cancelled' })
    expect(cancelled?.time).toBeGreaterThan(time)
    expect(next).toEqual({ ok: true, time: (cancelled?.time ?? 0) + seconds(1) })
    session.cancel()
    expect(await session.command([{ type: 'advance', by: '1s' }])).toMatchObject([{ ok: true }])
  })

  it('publishes messages between machines only while the user could follow them', async () => {
    const session = await startSession({ masters: 3 })
    const received: LinkMessage[] = []
    const stop = session.subscribeMessages((messages) => void received.push(...messages))
    await session.command([{ type: 'step', to: 'apiWrite' }])
    expect(received).toEqual([])
    session.observe({ messages: true })
    await session.command([{ type: 'advance', by: '30s' }])
    expect(received).toEqual([])
    const [step] = await session.command([{ type: 'step', to: 'apiWrite' }])
    expect(new Set(received.map(({ kind }) => kind))).toContain('raft')
    expect(received.every(({ from, to }) => from !== to)).toBe(true)
    expect(received.every(({ sentAt, arrivesAt }) => arrivesAt > sentAt)).toBe(true)
    expect(received.every(({ sentAt }) => sentAt <= (step?.time ?? 0))).toBe(true)
    expect(received.map(({ label }) => label)).toContainEqual(
      expect.stringMatching(/^MsgApp 1 entry/),
    )

    received.length = 0
    const path = '/api/v1/namespaces/default/configmaps'
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'seen' } }
    const sent = session.transport.send({ method: 'POST', path, body })
    await session.command([{ type: 'speed', speed: 0.1 }])
    expect(await sent).toMatchObject({ status: 201 })
    const apiMessages = received.filter(({ kind, label }) => kind === 'api' && label.endsWith(path))
    const labels = apiMessages.map((m) => [m.from, m.to, m.label])
    const master = labels[1]?.[1]
    expect(labels).toEqual([
      ['outside', 'lb-1', `POST ${path}`],
      ['lb-1', master, `POST ${path}`],
      [master, 'lb-1', `201 POST ${path}`],
      ['lb-1', 'outside', `201 POST ${path}`],
    ])

    received.length = 0
    await session.command([{ type: 'speed', speed: 1 }])
    await session.command([{ type: 'request', from: 'outside', url: 'http://kubernetes.default' }])
    expect(received).toEqual([])
    await session.command([{ type: 'speed', speed: 0 }])
    await session.command([{ type: 'request', from: 'outside', url: 'http://kubernetes.default' }])
    const traffic = received.filter(({ kind }) => kind === 'traffic')
    expect(traffic.map(({ label }) => label)).toContain('GET http://kubernetes.default')
    received.length = 0
    stop()
    await session.command([{ type: 'step', to: 'apiWrite' }])
    expect(received).toEqual([])
  })

  it('rejects a request from a machine or pod that does not exist', async () => {
    const session = await startSession()
    const url = 'http://kubernetes.default'
    const [machine, pod] = await session.command([
      { type: 'request', from: 'worker-99', url },
      { type: 'request', from: 'pod/default/ghost', url },
    ])
    expect(machine).toMatchObject({
      ok: false,
      error: 'there is no machine "worker-99": use "outside", "internet", a name, or pod/ns/name',
    })
    expect(pod).toMatchObject({ ok: false, error: 'pod "default/ghost" runs on no machine' })
  })

  it('K21 serves reads while paused, without changing its state', async () => {
    const session = await startSession()
    const before = await session.state()
    const events: string[] = []
    const watch = session.transport.watch<KubeObject>(
      { method: 'GET', path: '/api/v1/nodes', query: { watch: 'true' } },
      { onEvent: ({ object }) => events.push(object.metadata.name), onClose: () => {} },
    )
    const response = await session.transport.send({ method: 'GET', path: '/api/v1/pods' })
    expect(response.status).toBe(200)
    expect(events).toEqual(['master-1', 'worker-1'])
    watch.close()
    expect(await session.state()).toEqual(before)
  })

  it('pauses on standby, resumes at the same speed, and replays to the same hash', async () => {
    const session = await startSession()
    await session.command([{ type: 'speed', speed: 0.5 }])
    const path = '/api/v1/namespaces/kube-system/pods/etcd-master-1/attach'
    session.transport.connect({ method: 'POST', path, query: { stdin: 'true' } }, () => {})
    const standby = new Standby(session)
    await standby.suspend()
    const suspended = await session.state()
    await new Promise((resolve) => setTimeout(resolve, 50))
    expect((await session.state()).time).toBe(suspended.time)
    await standby.resume()
    expect((await session.state()).speed).toBe(0.5)

    await session.command([{ type: 'speed', speed: 0 }])
    const run = await session.run()
    expect(run.inputs).toContainEqual(expect.objectContaining({ said: { type: 'hangUp' } }))
    expect(standby.canResume(run)).toBe(true)
    const replayed = new Engine({ spec: run.spec, speed: 0, past: run, onFailure: () => {} })
    open.push(replayed)
    await replayed.command([{ type: 'speed', speed: 0 }])
    expect(standby.canResume(await replayed.run())).toBe(false)
    expect((await replayed.run()).traceHash).toBe(run.traceHash)
  })

  it('fails all pending commands and requests when it closes', async () => {
    const session = await startSession()
    const running = session.command([{ type: 'advance', by: '720h' }, { type: 'step' }])
    const waiting = session.command([{ type: 'settle' }])
    await new Promise((resolve) => setTimeout(resolve, 0))
    const deletion = session.transport.send({ method: 'DELETE', path: '/api/v1/nodes/none' })
    session.close()
    const error = 'the simulation has stopped'
    expect(await running).toMatchObject([
      { ok: false, error },
      { ok: false, error },
    ])
    expect(await waiting).toMatchObject([{ ok: false, error }])
    expect(await deletion).toMatchObject({ status: 0 })
    expect(await session.command([{ type: 'advance', by: '1s' }])).toMatchObject([{ ok: false }])
  })
})
