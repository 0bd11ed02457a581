import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import type { Pod } from '../../api/generated/core-v1'
import { PODS } from '../../api/resources'
import { createStories } from '../../cluster/create-stories'
import { seconds } from '../../sim/time'

const c = scenario({ workers: 1 })
const masters = ['master-1', 'master-2', 'master-3']

function actionsOf(machine: string, component: string, showSystem = false) {
  const appliedIndex = c.state.etcd.find((member) => member.machine === machine)?.appliedIndex
  const query = { kind: 'component', machine, component, showSystem, appliedIndex } as const
  return createStories(c.cluster).componentActions(query)
}

const textOf = (...query: Parameters<typeof actionsOf>) =>
  actionsOf(...query)
    .map(({ sentence }) => sentence)
    .join('\n')

const activeOn = (component: string) =>
  c.state.leases.find(({ name }) => name === component)?.machine ?? ''

beforeAll(() => {
  c.boot()
  c.advance(seconds(60))
  c.apply(`apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: default }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: nginx, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: default }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`)
  c.until('the pod runs', () => c.list<Pod>(PODS, 'default')[0]?.status.phase === 'Running')
  c.advance(seconds(3))
})

it('lists at most five actions, newest first', () => {
  const steps = actionsOf('master-1', 'etcd').map(({ step }) => step)
  expect(steps).toHaveLength(5)
  expect(steps).toEqual(steps.toSorted((a, b) => b - a))
})

it('credits a binding to the active scheduler alone', () => {
  const choosers = masters.filter((id) =>
    textOf(id, 'kube-scheduler').includes('chose worker-1 for pod web…'),
  )
  expect(choosers).toEqual([activeOn('kube-scheduler')])
})

it("lists all controllers' actions under the active controller manager", () => {
  const text = textOf(activeOn('kube-controller-manager'), 'kube-controller-manager')
  expect(text).toMatch(/^EndpointSlice controller /m)
  expect(text).toMatch(/^ReplicaSet controller .*created pod web…/m)
})

it('lists a write under every etcd member, but only under the API server that accepted it', () => {
  const latest = masters.map((id) => actionsOf(id, 'etcd')[0]?.step)
  expect(new Set(latest).size).toBe(1)
  const accepted = masters.filter((id) =>
    actionsOf(id, 'kube-apiserver').some(({ step }) => step === latest[0]),
  )
  expect(accepted).toHaveLength(1)
})

it("lists pulls and container starts under the pod's runtime, and rules under kube-proxy", () => {
  expect(textOf('worker-1', 'runtime')).toMatch(
    /started container nginx of pod web….*\n.*nginx:1\.27/,
  )
  expect(textOf('master-1', 'runtime')).not.toContain('web-')
  expect(textOf('worker-1', 'kube-proxy')).toMatch(/^kube-proxy .*Service web/)
})

it('skips system namespaces unless they are shown', () => {
  expect(textOf('master-1', 'runtime')).not.toContain('of pod')
  expect(textOf('master-1', 'runtime', true)).toContain('of pod')
})

it('shows that a scheduler was killed, and that another acquired its Lease', () => {
  const machine = activeOn('kube-scheduler')
  c.perform({ type: 'crashProcess', machine, process: 'kube-scheduler' })
  expect(actionsOf(machine, 'kube-scheduler')[0]?.sentence).toBe('Scheduler was killed.')
  c.until('a scheduler is active', () => activeOn('kube-scheduler') !== '')
  expect(actionsOf(activeOn('kube-scheduler'), 'kube-scheduler')[0]?.sentence).toContain(
    'acquired the leader Lease',
  )
})

it('names no kubelet on a hosted master, which has none', () => {
  const hosted = scenario({ hosted: true, masters: 1, workers: 1 })
  hosted.boot()
  const query = {
    kind: 'component',
    machine: 'master-1',
    component: 'kube-scheduler',
    showSystem: false,
    appliedIndex: undefined,
  } as const
  const actions = createStories(hosted.cluster).componentActions(query)
  expect(actions.at(-1)?.sentence).toBe('Scheduler started.')
})
