// Stand-ins with the behavior annotation, under load.

import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { PODS } from '#engine/api/resources'
import { HopTrace } from '#engine/node/network/request-trace'
import { randomStream } from '#engine/sim/random'
import { minutes, seconds } from '#engine/sim/time'
import { visitRetriesMax } from '#engine/userland/net/visit'
import { workstationAt } from '../workstation/workstation'
import { type Scenario, scenario } from './scenario'

interface AppOptions {
  readonly calls?: string
  readonly replicas?: number
  readonly container?: string
}

function app(name: string, behavior: string, options: AppOptions = {}): string {
  const { calls = '', replicas = 1, container = '' } = options
  return `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata:
      labels: { app: ${name} }
      annotations: { kubarium.io/calls: "${calls}", kubarium.io/behavior: "${behavior}" }
    spec:
      containers: [{ name: main, image: "acme/${name}:1", ports: [{ containerPort: 80 }], ${container} }]
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80 }] }`
}

function labOf(c: Scenario) {
  const user = workstationAt(c)
  return {
    run: (line: string) => user.type(line).stdout.trim(),
    visit: (name: string, path = '') => c.request('outside', `http://${name}.default/${path}`),
    deploy(...apps: string[]) {
      c.apply(apps.join('\n---\n'))
      c.advance(seconds(20))
    },
    send(name: string, perSecond: number) {
      c.perform({
        type: 'startTraffic',
        from: 'outside',
        url: `http://${name}.default/`,
        perSecond,
      })
    },
  }
}

describe('a stand-in', () => {
  const c = scenario({ masters: 1, workers: 2, calls: true, metrics: true })
  const { run, visit, deploy, send } = labOf(c)
  const statusOf = (name: string) =>
    c.list(PODS, 'default').find(({ metadata }) => metadata.labels?.app === name)?.status
      ?.containerStatuses?.[0]
  const countInLog = (name: string, text: string) =>
    Number(run(`kubectl logs deployment/${name} | grep -c '${text}'`))

  beforeAll(() => c.boot(), 120_000)
  afterEach(() => {
    run('lab stopTraffic; kubectl delete deployment,hpa --all')
  })

  it.each([
    [50, 500],
    [20, 150],
    [200, 2_000],
  ])('with cpu=%ims and a limit of %im serves limit ÷ cost', (cost, limit) => {
    const container = `resources: { requests: { cpu: 100m }, limits: { cpu: ${limit}m } }`
    deploy(app(`busy${cost}`, `cpu=${cost}ms`, { container }))
    send(`busy${cost}`, Math.ceil((1.1 * limit) / cost))
    c.advance(seconds(5))
    const before = c.state.traffic![0]!.answered
    c.advance(seconds(20))
    const rate = (c.state.traffic![0]!.answered - before) / 20
    expect(Math.abs(rate / (limit / cost) - 1)).toBeLessThan(0.05)
  })

  it('is scaled to the number of the formula', () => {
    deploy(app('web', 'cpu=70ms', { container: 'resources: { requests: { cpu: 400m } }' }))
    run('kubectl autoscale deployment web --cpu=50% --max=10')
    send('web', 10)
    c.advance(minutes(8))
    // 10 × 70 ms is 700m, and each pod should use 200m.
    expect(run('kubectl get deployment web -o jsonpath={.status.readyReplicas}')).toBe('4')
  })

  it('waits, and fails its share of requests but no health check', () => {
    deploy(app('flaky', 'delay=300ms, errors=25%'))
    expect(visit('flaky').latencyMicros).toBeGreaterThan(300_000)
    send('flaky', 40)
    c.advance(seconds(10))
    const { failed, answered } = c.state.traffic![0]!
    expect(failed / (failed + answered)).toBeCloseTo(0.25, 1)
    expect(Array.from({ length: 10 }, () => visit('flaky', 'healthz').status)).not.toContain(500)
  })

  it('starts late, also if its probe kills it first', () => {
    const container = 'livenessProbe: { httpGet: { port: 80 }, periodSeconds: 3 }'
    deploy(app('late', 'start=30s'), app('killed', 'start=30s', { container }))
    expect(visit('late').status).toBe(0)
    c.advance(seconds(20))
    expect(visit('late').status).toBe(200)
    expect(statusOf('killed')?.restartCount).toBeGreaterThan(1)
  })

  it('leaks until its limit kills it', () => {
    const container = 'resources: { limits: { memory: 100Mi } }'
    deploy(app('leaky', 'memory=80Mi, leak=1Mi', { container }))
    for (let count = 0; count < 15; count++) expect(visit('leaky').status).toBe(200)
    send('leaky', 5)
    c.advance(seconds(5))
    expect(statusOf('leaky')?.lastState?.terminated?.reason).toBe('OOMKilled')
  })

  it.each([
    ['exit', 0, 0],
    ['finish', 200, 4],
    ['ignore', 200, 30],
  ])('with sigterm=%s ends an open request with %i, and exits after %i s', (how, status, time) => {
    deploy(app(how, `delay=5s, sigterm=${how}`))
    const stop = `A=$(date +%s); kubectl delete pod -l app=${how} >/dev/null; echo $(($(date +%s) - A)) >took`
    const output = run(
      `(sleep 1; ${stop}) & lab request --from outside --url http://${how}.default; wait`,
    )
    expect(output.includes('HTTP 200')).toBe(status === 200)
    expect(Math.abs(Number(run('cat took')) - time)).toBeLessThanOrEqual(2)
  })

  it('multiplies its retries by those of its callers, and lets abandoned work go on', () => {
    deploy(
      app('top', 'retries=2', { calls: 'middle' }),
      app('middle', 'retries=2, timeout=100ms', { calls: 'bottom' }),
      app('bottom', 'delay=1s'),
    )
    expect(visit('top').status).toBe(500)
    c.advance(seconds(2))
    expect(countInLog('bottom', '"GET /"')).toBe(9)
  })

  it('bounds absurd retries in a circle, and still fails', () => {
    const circle = ['one', 'two', 'three']
    deploy(
      ...circle.map((name, index) =>
        app(name, 'retries=1000', { calls: `${circle[(index + 1) % 3]}, nowhere` }),
      ),
    )
    expect(visit('one').status).toBe(500)
    const retries = circle.reduce((sum, name) => sum + countInLog(name, '; retry'), 0)
    expect(retries).toBe(visitRetriesMax)
  })

  it('runs without a bad key, and gets a warning', () => {
    deploy(app('odd', 'cpus=1s, delay=1s'))
    expect(visit('odd')).toMatchObject({ status: 200 })
    expect(run('kubectl events --types=Warning')).toContain('“cpus=1s” has no known key')
  })
})

const seed = Number(process.env.KUBARIUM_SEED ?? 1)

it(`ends each request once, and leaves nothing open, with seed ${seed}`, () => {
  const c = scenario({ masters: 1, workers: 3, calls: true, seed })
  const { run, deploy, send } = labOf(c)
  const pinned = `--overrides='{"spec":{"nodeName":"worker-1"}}'`
  c.boot()
  run(`kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=x --port=5432 --expose ${pinned}`)
  const container = 'resources: { limits: { cpu: 500m } }'
  deploy(
    app('web', 'delay=200ms, timeout=2s, retries=1, sigterm=finish', { calls: 'api', replicas: 3 }),
    app('api', 'cpu=60ms, connections=5, sigterm=finish', { calls: 'db', replicas: 3, container }),
  )
  const select = `psql -U postgres -Atc "select count(*) from pg_stat_activity where datname = 'postgres'"`
  const sessions = () => Number(run(`kubectl exec db -- ${select}`))
  c.advance(seconds(30))
  const sessionsAtRest = sessions()
  expect(sessionsAtRest).toBe(3 * 5 + 1)

  const ends = vi.spyOn(HopTrace.prototype, 'recordResponse')
  send('web', 15)
  const random = randomStream(seed, 'faults')
  const pick = <T>(items: readonly T[]): T => items[random.below(items.length)]!
  for (let round = 0; round < 12; round++) {
    const pod = pick(c.list(PODS, 'default').filter(({ metadata }) => metadata.name !== 'db'))
    const { name } = pod.metadata
    const machine = pick(['worker-2', 'worker-3'])
    const cut = `lab powerOff ${machine}; sleep 3; lab powerOn ${machine}`
    run(`${pick([`lab crashContainer --pod ${name}`, `kubectl delete pod ${name}`, cut])}; sleep 3`)
  }
  const { sent } = c.state.traffic![0]!
  c.advance(seconds(30))
  const { answered, failed, sent: sentLater } = c.state.traffic![0]!
  expect(failed).toBeGreaterThan(0)
  expect(answered + failed).toBeGreaterThanOrEqual(sent)
  expect(answered + failed).toBeLessThanOrEqual(sentLater)
  expect(ends.mock.contexts.length).toBeGreaterThan(sent)
  expect(new Set(ends.mock.contexts).size).toBe(ends.mock.contexts.length)
  ends.mockRestore()

  // The sessions of machines that lost power last until TCP's keepalive ends them.
  run('lab stopTraffic')
  c.advance(minutes(135))
  expect(sessions()).toBe(sessionsAtRest)
  // A request that was left open would hold a graceful stop for the whole grace period.
  const before = c.now
  run('kubectl delete pod -l "app in (web, api)"')
  expect(c.now - before).toBeLessThan(seconds(5))
})
