// Stand-ins call each other through the cluster's network, and their failures reach the visitors.
import { beforeAll, describe, expect, it } from 'vitest'
import { isReady } from '#engine/api/machinery/conditions'
import { PODS } from '#engine/api/resources'
import { createNarration } from '#engine/cluster/create-narration'
import { hopText } from '#engine/lab/traffic/hop-text'
import { numberedHops } from '#engine/lab/traffic/hops'
import { seconds } from '#engine/sim/time'
import { visitCallsMax } from '#engine/userland/net/visit'
import { StoryRunner } from '../stories/story-runner'
import { workstationAt } from '../workstation/workstation'

interface AppOptions {
  readonly image?: string
  readonly port?: number
  readonly calls?: string
  readonly node?: string
  readonly container?: string
  readonly hasService?: boolean
}

function app(name: string, options: AppOptions = {}): string {
  const { image = `acme/${name}:1`, port = 8080, calls = '', node = 'worker-1' } = options
  const service = `---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: ${port} }] }`
  return `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} }, annotations: { kubarium.io/calls: "${calls}" } }
    spec:
      nodeName: ${node}
      containers: [{ name: main, image: "${image}", ports: [{ containerPort: ${port} }], ${options.container ?? ''} }]
${options.hasService === false ? '' : service}`
}

const runner = new StoryRunner({ masters: 1, workers: 2, calls: true })
const c = runner.scenario
const narration = createNarration(c.cluster)
const user = workstationAt(c)
const visit = (name: string, path = '') =>
  c.request('outside', `http://${name}.default:8080/${path}`)
const appPods = () => c.list(PODS, 'default')

function deploy(...apps: string[]): void {
  c.apply(apps.join('\n---\n'))
  c.advance(seconds(30))
}

function lastFailure() {
  narration.update(c.now)
  const caption = narration.captions.all().findLast(({ reason }) => reason === 'Requests fail')
  const story = runner.stories.story({
    question: 'why',
    anchor: { type: 'step', id: caption?.step ?? 0 },
  })
  return { text: caption?.text, origin: story?.rows[0]?.text }
}

/** Returns the recent outcomes of the requests from a workload to a Service. */
function outcomes(from: string, to: string): readonly string[] {
  const counts = (c.cluster.physicalState().requests ?? []).filter(
    ({ route, recent }) =>
      recent > 0 && route.caller.includes(`/${from}-`) && route.service === `default/${to}`,
  )
  return [...new Set(counts.map(({ outcome }) => outcome))]
}

describe('an app with a diamond, an optional call and a worker', () => {
  beforeAll(() => {
    const probe =
      'livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 1, failureThreshold: 2 }'
    deploy(
      app('shop', { calls: 'orders, stock, ads optional', container: probe }),
      app('orders', { calls: 'stock' }),
      app('stock', { calls: 'db' }),
      app('ads'),
      app('mailer', { calls: 'db', hasService: false }),
      app('db', {
        image: 'redis:7',
        port: 6379,
        node: 'worker-2',
        container: 'args: [--requirepass, x]',
      }),
    )
    c.perform({ type: 'startTraffic', from: 'outside', url: 'http://shop.default:8080/' })
  })

  it("calls each link once, and needs no database's password", () => {
    const { status, hops = [] } = visit('shop')
    expect(status).toBe(200)
    const hosts = hops.flatMap((hop) => (hop.type === 'call' ? hop.host : []))
    expect(hosts).toEqual(['orders', 'stock', 'stock', 'db', 'ads'])
    expect(outcomes('mailer', 'db')).toEqual(['ok'])
  })

  it('answers without its optional call, and shows no fault', () => {
    user.type('kubectl scale deployment ads --replicas=0; sleep 15')
    const { status, hops = [] } = visit('shop')
    expect([status, hops.filter((hop) => 'fault' in hop)]).toEqual([200, []])
    expect(outcomes('shop', 'ads')).toEqual(['no endpoints'])
  })

  it('names a Service without pods, and Why leads to the command', () => {
    user.type('kubectl scale deployment orders --replicas=0; sleep 15')
    expect(lastFailure().text).toMatch(/shop can't reach orders, which has no pods\.$/)
    expect(lastFailure().origin).toContain('orders')
    user.type('kubectl scale deployment orders --replicas=1; sleep 30')
    expect(visit('shop').status).toBe(200)
  })

  it('notices an outage of DNS within a minute', () => {
    user.type('kubectl scale -n kube-system deployment coredns --replicas=0; sleep 70')
    expect(lastFailure().text).toContain('because no name server answers')
    user.type('kubectl scale -n kube-system deployment coredns --replicas=2; sleep 30')
  })

  it('names a NetworkPolicy', () => {
    c.apply(`apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed }
spec: { podSelector: { matchLabels: { app: db } } }`)
    c.advance(seconds(10))
    expect(lastFailure()).toEqual({
      text: expect.stringMatching(
        /stock can't reach db, because NetworkPolicy closed doesn't allow it\.$/,
      ),
      origin: expect.stringContaining('closed'),
    })
    user.type('kubectl delete networkpolicy closed; sleep 15')
  })

  it('fails at the first broken link after a power cut, and Why leads to it', () => {
    c.machine('worker-2').powerOff()
    c.advance(seconds(20))
    expect(lastFailure()).toEqual({
      text: "Requests started to fail: stock can't reach db, whose only pod was on worker-2.",
      origin: 'cut the power of worker-2.',
    })
    expect(outcomes('stock', 'db')).toEqual(['timeout'])
    for (const [from, to] of [
      ['shop', 'orders'],
      ['shop', 'stock'],
      ['orders', 'stock'],
    ] as const) {
      expect(outcomes(from, to)).toEqual(['upstream error'])
    }
    const { status, hops = [] } = visit('shop')
    expect([status, hops.filter((hop) => 'fault' in hop).map(hopText)]).toEqual([
      500,
      [expect.stringContaining("didn't answer")],
    ])
    const listed = numberedHops(hops).flatMap((hop) => (hop.type === 'call' ? hop.host : []))
    expect(listed.join()).toMatch(/^(orders,)?stock,db$/)
    expect(user.type('kubectl logs deploy/mailer --tail=1').stdout).toContain(
      'the call to db:6379 failed: i/o timeout',
    )
  })

  it('passes probes and health checks meanwhile', () => {
    expect(visit('shop', 'healthz').status).toBe(200)
    const curl = "kubectl exec deploy/shop -- curl -s -o /dev/null -w '%{http_code}' localhost:8080"
    expect(user.type(curl).stdout).toBe('200')
    const restarts = appPods().flatMap(({ status }) => status?.containerStatuses ?? [])
    expect(restarts.filter(({ restartCount }) => restartCount > 0)).toEqual([])
    c.perform({ type: 'stopTraffic' })
    c.machine('worker-2').powerOn()
    c.settle()
  })
})

it('refuses connections for its first seconds, so that a missing readiness probe shows', () => {
  c.apply(app('slow'))
  c.until('slow is Ready', () =>
    appPods().some((pod) => pod.metadata.labels?.app === 'slow' && isReady(pod)),
  )
  c.advance(seconds(1.5))
  expect(visit('slow').hops?.at(-1)).toMatchObject({ type: 'server', fault: 'refused' })
  c.advance(seconds(2))
  expect(visit('slow').status).toBe(200)
})

it("listens in time for another container's probe", () => {
  deploy(`apiVersion: v1
kind: Pod
metadata: { name: pair }
spec:
  containers:
    - { name: app, image: "acme/stock:1", ports: [{ containerPort: 8080 }] }
    - name: proxy
      image: busybox
      command: [sleep, "3600"]
      livenessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1, failureThreshold: 2 }`)
  expect(user.type('kubectl events --for pod/pair').stdout).not.toContain('Killing')
})

it('bounds a visit to services that all call each other, and settles', () => {
  const names = Array.from({ length: 16 }, (_, index) => `peer${index}`)
  deploy(...names.map((name) => app(name, { calls: names.join() })))
  const { status, legs = [] } = visit('peer0')
  expect([status, legs.length]).toEqual([200, visitCallsMax + 1])
  c.settle()
})
