import { describe, expect, it } from 'vitest'
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { CONFIGMAPS, DEPLOYMENTS, NODES, PODS, SERVICES } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { availablePods, endpointsOf } from './queries'
import { type Scenario, scenario } from './scenario'

// Tests how requests fail during a zone outage, an instance deletion, a DNS outage and a rolling
// update, and how the cluster recovers.

/**
 * The requests per second in the rolling update test. The other tests have longer outages, so
 * `lowPerSecond` is enough to detect them.
 */
const perSecond = 200
const lowPerSecond = 50

/** Returns the manifest of three web servers and their Service. `spec` is added to the pod spec. */
const web = (spec: string, container = '') => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      ${spec}
      containers: [{ name: c, image: "nginx:1.27"${container} }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`

const client = `apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  nodeSelector: { kubernetes.io/hostname: worker-1 }
  containers: [{ name: c, image: "busybox:1.36", command: [sleep, "99999"] }]
`

/**
 * Starts continuous traffic. The returned function advances time, and counts the requests that
 * succeeded and failed since its previous call.
 */
function startTraffic(c: Scenario, from: string, url: string, perSecond = lowPerSecond) {
  c.perform({ type: 'startTraffic', name: 'users', from, url, perSecond })
  let before = { answered: 0, failed: 0 }
  return (time: number) => {
    c.advance(time)
    const { answered = 0, failed = 0, lastFailure } = c.state.traffic?.[0] ?? {}
    const now = { answered: answered - before.answered, failed: failed - before.failed }
    before = { answered, failed }
    return { ...now, last: lastFailure?.response.error }
  }
}

const zoneOf = (node: Node | undefined) => node?.metadata.labels?.['topology.kubernetes.io/zone']

function powerOffZone(c: Scenario, zone: string): void {
  for (const node of c.list<Node>(NODES)) {
    if (zoneOf(node) === zone) c.machine(node.metadata.name).powerOff('abrupt')
  }
}

describe('a zone outage', () => {
  const spread = `topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: web } }`
  const singleZone = 'nodeSelector: { topology.kubernetes.io/zone: b }'

  it.each([
    ['fails a third of the requests for a while if pods are spread across zones', spread, 3],
    ['fails all requests if all pods are in that zone', singleZone, 1],
  ])('%s', (_, placement, zones) => {
    const remaining = zones - 1
    const c = scenario({ masters: 3, workers: 6, zones: ['a', 'b', 'c'] })
    c.boot()
    c.apply(web(placement))
    c.until('all pods are available', () => availablePods(c, 'web').length === 3)
    const podZones = availablePods(c, 'web').map(({ spec }) =>
      zoneOf(c.get<Node>(NODES, spec.nodeName ?? '')),
    )
    expect(new Set(podZones).size).toBe(zones)
    c.advance(seconds(3))
    const measure = startTraffic(c, 'worker-1', 'http://web.default')
    expect(measure(seconds(5)).failed).toBe(0)
    powerOffZone(c, 'b')
    const first = measure(seconds(20))
    expect(first.failed).toBeGreaterThan(125)
    c.until(
      'the pods in the zone are no longer endpoints',
      () => endpointsOf(c, 'web').length === remaining,
      minutes(3),
    )
    measure(seconds(7))
    const later = measure(seconds(10))
    if (zones === 3) {
      expect(first.answered).toBeGreaterThan(first.failed)
      expect(later).toMatchObject({ failed: 0 })
    } else {
      expect(first.answered).toBeLessThan(50)
      expect(later).toMatchObject({ answered: 0, last: 'Connection refused' })
    }
  })
})

it('deleting an instance at the provider fails requests only until its Node is deleted', () => {
  const c = scenario({ masters: 1, workers: 3, provider: 'cloud', hosted: true })
  c.boot()
  c.apply(web(''))
  c.patch(SERVICES, 'default/web', { spec: { type: 'LoadBalancer' } })
  const address = () => c.get(SERVICES, 'default/web')?.status?.loadBalancer?.ingress?.[0]?.ip
  const healthy = () =>
    c.state.provider?.balancers[0]?.targets.filter((target) => target.isHealthy).length
  c.until(
    'all pods are available',
    () => availablePods(c, 'web').length === 3 && healthy() === 3 && !!address(),
  )
  const measure = startTraffic(c, 'internet', `http://${address()}`)
  expect(measure(seconds(5)).failed).toBe(0)
  c.perform({ type: 'deleteInstance', machine: 'worker-2' })
  expect(measure(seconds(30)).failed).toBeGreaterThan(0)
  const isHealed = () => availablePods(c, 'web').length === 3 && !c.get(NODES, 'worker-2')
  c.until('the pod is replaced on another node', isHealed, minutes(3))
  expect(healthy()).toBe(2)
  measure(seconds(5))
  expect(measure(seconds(10)).failed).toBe(0)
})

it("pods that need a new worker stay pending until the provider's API recovers", () => {
  const c = scenario({ masters: 1, workers: 1, provider: 'cloud', hosted: true })
  c.boot()
  c.perform({ type: 'setCloudApi', state: 'throttled' })
  c.apply(web('', ', resources: { requests: { cpu: 1500m } }'))
  c.advance(minutes(2))
  expect(availablePods(c, 'web')).toHaveLength(2)
  expect(c.state.provider?.instances).toHaveLength(1)
  c.perform({ type: 'setCloudApi', state: 'ok' })
  c.until('all pods are available', () => availablePods(c, 'web').length === 3, minutes(10))
  expect(c.list(NODES)).toHaveLength(2)
})

describe('with the CoreDNS pods', () => {
  const corednsPods = (c: Scenario) =>
    c.list<Pod>(PODS, 'kube-system').filter(({ metadata }) => /^coredns-/.test(metadata.name))

  it.each([
    ['scaled to zero', (c: Scenario) => scale(c, 0), (c: Scenario) => scale(c, 2)],
    [
      'crashing on an invalid Corefile',
      (c: Scenario) => {
        editCorefile(c, 'errors', 'erors')
        for (const { metadata } of corednsPods(c)) c.delete(PODS, `kube-system/${metadata.name}`)
      },
      (c: Scenario) => editCorefile(c, 'erors', 'errors'),
    ],
  ])('%s, requests by name fail and requests by IP address succeed', (_, breakDns, repairDns) => {
    const c = scenario({ masters: 1, workers: 2 })
    c.boot()
    c.apply(web(''))
    c.apply(client)
    const isUp = () => availablePods(c, 'web').length === 3 && corednsPods(c).every(isReady)
    c.until(
      'all pods are available',
      () => isUp() && !!c.get<Pod>(PODS, 'default/client')?.status.podIP,
    )
    c.advance(seconds(3))
    const measure = startTraffic(c, 'pod/default/client', 'http://web')
    expect(measure(seconds(5)).failed).toBe(0)
    breakDns(c)
    c.until('no CoreDNS pod is ready', () => !corednsPods(c).some(isReady))
    measure(seconds(5))
    expect(measure(seconds(10))).toMatchObject({
      answered: 0,
      last: 'Could not resolve host: web',
    })
    const ip = c.get(SERVICES, 'default/web')?.spec?.clusterIP
    expect(c.request('pod/default/client', `http://${ip}`).status).toBe(200)
    repairDns(c)
    c.until('a CoreDNS pod is ready', () => corednsPods(c).some(isReady), minutes(10))
    measure(seconds(5))
    expect(measure(seconds(5)).failed).toBe(0)
  })

  const scale = (c: Scenario, replicas: number) =>
    void c.patch(DEPLOYMENTS, 'kube-system/coredns', { spec: { replicas } })

  function editCorefile(c: Scenario, from: string, to: string): void {
    const { data } = c.get(CONFIGMAPS, 'kube-system/coredns') ?? c.fail('no ConfigMap')
    const Corefile = (data?.Corefile ?? '').replace(from, to)
    c.patch(CONFIGMAPS, 'kube-system/coredns', { data: { Corefile } })
  }
})

describe(`a rolling update under ${perSecond} requests a second`, () => {
  const probe = 'readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }'
  const slowStart = 'command: [sh, -c, "sleep 3; exec nginx -g \'daemon off;\'"]'
  it.each([
    [
      'loses no requests with a probe and a preStop hook',
      `${probe}, lifecycle: { preStop: { sleep: { seconds: 5 } } }`,
      false,
    ],
    ['loses some requests without the hook', probe, true],
    [
      'loses some requests without the probe',
      'lifecycle: { preStop: { sleep: { seconds: 5 } } }',
      true,
    ],
  ])('%s', (_, safeguards, loses) => {
    const c = scenario({ masters: 1, workers: 2 })
    c.boot()
    c.apply(web('', `, ${slowStart}, ${safeguards}`))
    c.until('all pods are available', () => availablePods(c, 'web').length === 3)
    c.advance(seconds(5))
    const measure = startTraffic(c, 'worker-1', 'http://web.default', perSecond)
    expect(measure(seconds(5))).toMatchObject({ failed: 0 })
    const newAnnotation = { metadata: { annotations: { again: '1' } } }
    c.patch(DEPLOYMENTS, 'default/web', { spec: { template: newAnnotation } })
    const { answered, failed } = measure(minutes(1))
    expect(answered).toBeGreaterThan(perSecond * 50)
    expect(failed > 0).toBe(loses)
  })
})

describe('when no node is ready', () => {
  it('the node controller leaves no NoExecute taint, so that it evicts nothing', () => {
    const c = scenario()
    c.boot()
    c.advance(seconds(80))
    for (const n of [1, 2, 3]) typistAt(c).run(`ssh master-${n} systemctl stop kubelet`)
    c.machine('lb-1').powerOff()
    c.advance(seconds(70))
    const nodes = c.cluster.objects().filter(({ kind }) => kind === 'Node') as Node[]
    const taints = nodes.flatMap(({ spec }) => spec.taints ?? [])
    const unreachable = taints.filter(({ key }) => key === 'node.kubernetes.io/unreachable')
    expect(unreachable.map(({ effect }) => effect)).toEqual(Array(6).fill('NoSchedule'))
  })
})

it("an Ingress's host keeps working while the only master is off", () => {
  const c = scenario({ masters: 1, workers: 2, ingress: true })
  c.boot()
  c.apply(`${web('')}---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  rules:
    - host: shop.example.com
      http:
        paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }]
`)
  c.advance(minutes(2))
  const measure = startTraffic(c, 'internet', 'http://shop.example.com')
  expect(measure(seconds(2)).failed).toBe(0)
  c.perform({ type: 'powerOff', machine: 'master-1' })
  expect(measure(seconds(10)).failed).toBe(0)
})
