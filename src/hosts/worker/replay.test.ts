import { afterEach, describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { ConnectionFrame } from '#engine/client/connection'
import type { ApiRequest } from '#engine/client/request'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { RunHistory } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from './engine'

const open: Engine[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.close()
})

async function startSession(past?: RunHistory): Promise<Engine> {
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const session = new Engine({ spec: defaultSpec, speed: 0, past, onFailure })
  open.push(session)
  await session.booted
  return session
}

const web = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    replicas: 3,
    selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
    },
  },
}
const path = '/apis/apps/v1/namespaces/default/deployments'
const faultCommands: readonly LabCommand[] = [
  { type: 'advance', by: '3s' },
  { type: 'powerOff', machine: 'worker-2' },
  { type: 'step' },
  { type: 'request', from: 'outside', url: 'http://kubernetes.default' },
  { type: 'advance', by: '6m' },
  { type: 'crashProcess', machine: 'master-1', process: 'etcd' },
  { type: 'powerOn', machine: 'worker-2' },
  { type: 'step' },
]

describe('a replayed run', () => {
  it('has one input for minutes of reloading a page, and gets the same answers', async () => {
    const first = await startSession()
    const line =
      'kubectl create deploy web --image=nginx --replicas=2; kubectl expose deploy web --port=80 --type=NodePort; kubectl rollout status deploy/web; minikube service web'
    await first.command([
      { type: 'typeLine', session: 'test', line },
      { type: 'pressBrowser', button: 'keepReloading' },
      { type: 'advance', by: '180.5s' },
    ])
    const run = await first.run()
    const { browser } = await first.state()
    expect(JSON.stringify(run.inputs).length).toBeLessThan(1_000)
    expect(browser?.loads.at(-1)).toMatchObject({ id: 182, status: 200 })
    const second = await startSession(JSON.parse(JSON.stringify(run)))
    expect((await second.state()).browser).toEqual(browser)
  })

  it('K20 reaches the same state', async () => {
    const first = await startSession()
    const sent = first.transport.send({ method: 'POST', path, body: web })
    await first.command(faultCommands)
    await sent
    const run = await first.run()
    const second = await startSession(JSON.parse(JSON.stringify(run)))
    const now = { at: run.time, command: { type: 'speed', speed: 0 } }
    expect(await second.run()).toEqual({ ...run, inputs: [...run.inputs, now] })
    const more: LabCommand[] = [{ type: 'advance', by: '1m' }]
    await first.command(more)
    await second.command(more)
    expect((await second.run()).traceHash).toBe((await first.run()).traceHash)
  })

  it('K20 includes the images that the user built and described', async () => {
    const first = await startSession()
    const dockerfile = 'FROM alpine\nRUN apk add curl\nCOPY a.txt /\nCMD cat /a.txt'
    const results = await first.command([
      { type: 'buildImage', image: 'my-app:1.0', dockerfile, files: { 'a.txt': 'hello' } },
      { type: 'buildImage', image: 'my-app:1.1', dockerfile },
      { type: 'describeImage', image: 'my-api', ports: [80], logs: 'listening' },
    ])
    expect(results).toMatchObject([
      { ok: true, notes: [] },
      { ok: false, line: 3, error: expect.stringMatching(/^Dockerfile, line 3: COPY can't find/) },
      { ok: true },
    ])
    for (const image of ['my-app:1.0', 'my-api']) {
      const name = image.replace(/:.*/, '')
      const spec = { containers: [{ name, image }] }
      const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }
      const sent = first.transport.send({
        method: 'POST',
        path: '/api/v1/namespaces/default/pods',
        body,
      })
      await first.command([{ type: 'advance', by: '30s' }])
      await sent
    }
    const run = await first.run()
    const second = await startSession(JSON.parse(JSON.stringify(run)))
    expect((await second.run()).traceHash).toBe(run.traceHash)
    const path = '/api/v1/namespaces/default/pods/my-api/log'
    expect((await second.transport.send({ method: 'GET', path })).body).toBe('listening\n')
  })

  it('K20 includes the input to a container', async () => {
    const first = await startSession()
    const sent = first.transport.send({ method: 'POST', path, body: web })
    await first.command([{ type: 'advance', by: '30s' }])
    await sent
    const pods = await first.transport.send<{ readonly items: readonly KubeObject[] }>({
      method: 'GET',
      path: '/api/v1/namespaces/default/pods',
    })
    const { name } = (pods.body as { items: readonly KubeObject[] }).items[0]?.metadata ?? {}
    const frames: ConnectionFrame[] = []
    const request: ApiRequest = {
      method: 'POST',
      path: `/api/v1/namespaces/default/pods/${name}/exec`,
      query: { stdin: 'true', stdout: 'true' },
      command: ['sleep', '1000'],
    }
    const connection = first.transport.connect(request, (frame) => frames.push(frame))
    await first.command([{ type: 'advance', by: '1s' }])
    connection.send({ type: 'bytes', channel: 0, bytes: 'hostname\n' })
    await first.command([{ type: 'advance', by: '1s' }])
    expect(frames[0]).toEqual({ type: 'open' })
    const run = await first.run()
    const second = await startSession(JSON.parse(JSON.stringify(run)))
    expect((await second.run()).traceHash).toBe(run.traceHash)
    // The exec client no longer exists, so its connection is hung up when the clock resumes.
    await second.command([{ type: 'speed', speed: 'max' }])
    expect((await second.run()).inputs.at(-2)).toMatchObject({ said: { type: 'hangUp' } })
  })

  it('K21 is the same whether or not a page was reading the API', async () => {
    const first = await startSession()
    let [events, responses] = [0, 0]
    const watches = ['/api/v1/pods', '/api/v1/nodes', '/api/v1/events'].map((watched) =>
      first.transport.watch(
        { method: 'GET', path: watched, query: { watch: 'true' } },
        { onEvent: () => events++, onClose: () => {} },
      ),
    )
    // A wall-clock timer sends these reads, so their virtual times differ from run to run.
    const reading = setInterval(async () => {
      const query = { dryRun: 'All' }
      const dryRunBody = { ...web, metadata: { generateName: 'tried-' } }
      await first.transport.send({ method: 'POST', path, body: dryRunBody, query })
      const { status } = await first.transport.send({ method: 'GET', path: '/api/v1/pods' })
      if (status === 200) responses++
    }, 1)
    const sent = first.transport.send({ method: 'POST', path, body: web })
    await first.command(faultCommands)
    await sent
    clearInterval(reading)
    for (const watch of watches) watch.close()
    const run = await first.run()
    expect(Math.min(events, responses)).toBeGreaterThan(10)
    expect(run.inputs.filter((input) => 'request' in input)).toHaveLength(1)
    const replayed = await startSession(JSON.parse(JSON.stringify(run)))
    expect((await replayed.run()).traceHash).toBe(run.traceHash)
  })
})
