import { expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import type { Node, Pod } from '../../api/generated/core-v1'
import { awaitsRoute, findCondition, isReady } from '../../api/machinery/conditions'
import { NODES, PODS } from '../../api/resources'
import { entryOf } from '../../lab/diagnosis/diagnosis'
import { managedBy } from '../../lab/spec/presets'
import type { ClusterSpec } from '../../lab/spec/spec'
import { minutes, seconds } from '../../sim/time'

const pod = (name: string, placement: string) => `apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec: { ${placement}, containers: [{ name: c, image: "nginx:1.27" }] }
`
const service = `apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, nodePort: 30080 }] }
`

/** Boots a cloud with the pods `shop` and `near` on worker-2, and `far` on worker-1. */
function bootShop(spec: Partial<ClusterSpec> = {}): Scenario {
  const c = scenario({ masters: 1, workers: 2, provider: 'cloud', ...spec })
  c.boot()
  c.apply(pod('shop', 'nodeName: worker-2'))
  c.apply(pod('near', 'nodeName: worker-2'))
  c.apply(pod('far', 'nodeName: worker-1'))
  c.apply(service)
  c.settle()
  return c
}

const addressOf = (c: Scenario, name: string, family = 0) =>
  c.get<Pod>(PODS, `default/${name}`)?.status.podIPs?.[family]?.ip
const call = (c: Scenario, from: string, to: string) =>
  c.request(`pod/default/${from}`, `http://${addressOf(c, to)}`)
const causeOf = (c: Scenario, id: string) => {
  const { state, cause } = entryOf(c.cluster.diagnose(), id) ?? {}
  return { state, ...cause }
}

it('loses only the requests between nodes while a route is missing, and then repairs it', () => {
  const c = bootShop({ dualStack: true })
  c.perform({ type: 'setCloudApi', state: 'failing' })
  c.perform({ type: 'deleteRoute', machine: 'worker-2' })
  c.advance(minutes(2))
  const lost = { type: 'cloudRoute', node: 'worker-2' }
  expect(call(c, 'far', 'shop').hops?.at(-1)).toMatchObject({ ...lost, fault: 'request lost' })
  expect(call(c, 'shop', 'far').hops?.at(-1)).toMatchObject({ ...lost, fault: 'reply lost' })
  expect(c.request('pod/default/far', `http://[${addressOf(c, 'shop', 1)}]`).status).toBe(0)
  expect(call(c, 'near', 'shop').status).toBe(200)
  expect(c.request('worker-2', `http://${addressOf(c, 'far')}`).status).toBe(200)
  const atNodePort = (n: number) => c.request('internet', `http://192.168.1.${n}:30080`).status
  expect([atNodePort(1), atNodePort(2)]).toEqual([0, 200])
  const node = c.get<Node>(NODES, 'worker-2')
  expect([isReady(node), node?.spec.taints]).toEqual([true, undefined])
  const stuck = { state: 'stuck', type: 'noRoute', machine: 'worker-2', block: 'apiFailing' }
  expect([causeOf(c, 'machine/worker-2'), causeOf(c, 'service/shop')]).toEqual([stuck, stuck])

  c.perform({ type: 'setCloudApi', state: 'ok' })
  expect(causeOf(c, 'machine/worker-2').state).toBe('waiting')
  c.advance(seconds(13))
  expect([call(c, 'far', 'shop').status, causeOf(c, 'service/shop').state]).toEqual([200, 'ok'])
})

it('settles once a deleted route is back, and reports that as the result', () => {
  const c = bootShop()
  const { type } = workstationAt(c)
  // The first call begins to follow the user's actions.
  type('lab result')
  expect(type('ssh worker-1 ip route').stdout).not.toMatch(/\/24 via/)
  expect(type('lab deleteRoute worker-2; lab settle').exitCode).toBe(0)
  expect(call(c, 'far', 'shop').status).toBe(200)
  expect(type('sleep 5; lab result').stdout).toMatch(/^Healed after \d+ s/)
})

it('repairs no route without a cloud controller manager', () => {
  const c = bootShop()
  const manifest = '/etc/kubernetes/manifests/cloud-controller-manager.yaml'
  workstationAt(c).type(`ssh master-1 sudo mv ${manifest} /tmp; sleep 10`)
  c.perform({ type: 'deleteRoute', machine: 'worker-2' })
  c.advance(minutes(2))
  expect(call(c, 'far', 'shop').status).toBe(0)
  expect(causeOf(c, 'machine/worker-2')).toMatchObject({ state: 'stuck', block: 'noManager' })
})

it("creates the routes one by one while the provider's API is throttled", () => {
  const c = bootShop()
  c.perform({ type: 'setCloudApi', state: 'throttled' })
  for (const machine of ['worker-1', 'worker-2']) c.perform({ type: 'deleteRoute', machine })
  const isTainted = () => c.list<Node>(NODES).some(awaitsRoute)
  c.until('a Node reports its failed route', isTainted, seconds(15))
  c.until('both routes are back', () => !isTainted(), seconds(30))
  expect(call(c, 'far', 'shop').status).toBe(200)
})

it('schedules no pod on a new node before its route exists', () => {
  const c = bootShop()
  c.apply(pod('new', 'nodeSelector: { kubernetes.io/hostname: worker-3 }'))
  c.perform({ type: 'addWorker' })
  const isPlaced = () => c.get<Pod>(PODS, 'default/new')?.spec.nodeName !== undefined
  const isRouted = () => c.state.provider?.routes.some(({ target }) => target === 'worker-3')
  c.always('the route comes first', () => !isPlaced() || isRouted() === true)
  const reason = () => findCondition(c.get<Node>(NODES, 'worker-3'), 'NetworkUnavailable')?.reason
  c.until('the Node waits for its route', () => reason() === 'NoRouteCreated')
  c.until('the pod is placed', isPlaced)
  expect(reason()).toBe('RouteCreated')
})

it('needs no route to a worker on premises', () => {
  const c = bootShop({ ownWorkers: 1 })
  expect(c.tryPerform({ type: 'deleteRoute', machine: 'worker-2' })).toMatch(/needs no route/)
  expect(c.tryPerform({ type: 'deleteRoute', machine: 'lb-1' })).toMatch(/no route to "lb-1"/)
  expect(call(c, 'far', 'shop').status).toBe(200)
})

it.each(['gke', 'eks', 'aks'] as const)('has no routes on %s', (managed) => {
  const c = scenario({ masters: 1, workers: 1, ...managedBy(managed) })
  c.boot()
  c.advance(seconds(15))
  expect(c.state.provider?.routes).toEqual([])
  const machine = c.list<Node>(NODES)[0]?.metadata.name ?? ''
  expect(c.tryPerform({ type: 'deleteRoute', machine })).toMatch(/without routes/)
})
