import { describe, expect, it, vi } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { lazyKinds } from '../kinds/cluster/lazy-kinds'
import { podSymptoms } from '../kinds/cluster/symptoms'
import { lab, machine } from '../kinds/machine/lab-fixture'
import type { ObjectTable } from '../session/objects/table'
import { sessionFixture } from '../session/owners/session-fixture'
import { layOutTiles } from './layout/tiles-layout'
import { stageViews } from './stage-model'
import { stageRects } from './stage-rects'
import { neighbor } from './surface/surface-geometry'

const IDS = ['lb-1', 'master-1', 'master-2', 'master-3', 'worker-1', 'worker-2', 'worker-3']

async function open() {
  await vi.waitUntil(lazyKinds.get, 30_000)
  const { session } = sessionFixture(lab(IDS.map((id) => machine(id))))
  return { cluster: session.cluster, views: stageViews(session, false) }
}

function put<T extends KubeObject>(table: ObjectTable<T>, ...objects: readonly object[]): void {
  for (const object of objects) table.put(object as T)
  table.flush()
}

function object(kind: string, name: string, fields: object, metadata: object = {}): object {
  const apiVersion = kind === 'Pod' ? 'v1' : 'apps/v1'
  const own = { name, namespace: 'default', uid: name, ...metadata }
  return { apiVersion, kind, metadata: own, ...fields }
}

const web = object('Deployment', 'web', {
  spec: { replicas: 3 },
  status: { replicas: 4, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 },
})

function replicaSet(revision: number, replicas: number, readyReplicas: number): object {
  const fields = { spec: { replicas }, status: { replicas, readyReplicas } }
  return object('ReplicaSet', `web-${revision}`, fields, {
    annotations: { 'deployment.kubernetes.io/revision': String(revision) },
    ownerReferences: [{ kind: 'Deployment', name: 'web', uid: 'web', controller: true }],
  })
}

function pod(name: string, spec: object = {}, status: object = {}, metadata?: object): object {
  const fields = { spec: { containers: [{}], ...spec }, status: { phase: 'Pending', ...status } }
  return object('Pod', name, fields, metadata)
}

describe("the workloads' cards", () => {
  it('shows the old and the new ReplicaSet of a rollout, each with its ready pods', async () => {
    const { cluster, views } = await open()
    put(cluster.deployments, web)
    put(cluster.replicaSets, replicaSet(1, 0, 0), replicaSet(2, 3, 3), replicaSet(3, 1, 0))
    const [chain] = views.chains.get()
    expect(chain?.root.briefText).toBe('3 of 3')
    expect(chain?.owned.map(({ revision, text }) => `${revision?.text}: ${text}`)).toEqual([
      'rev 2: 3 of 3 ready',
      'rev 3: 0 of 1 ready',
    ])
  })

  it.each([
    [940, 580],
    [1025, 356],
    [1580, 940],
    [390, 640],
  ])('moves no other card while web scales and rolls out, at %d×%d', async (width, height) => {
    const { cluster, views } = await open()
    const ready = (replicas: number) => ({ spec: { replicas }, status: { readyReplicas: 3 } })
    put(cluster.deployments, ...['api', 'web', 'zoo'].map((n) => object('Deployment', n, ready(3))))
    put(cluster.replicaSets, replicaSet(1, 3, 3))
    const places = () => {
      const input = { ...views.model.get(), ...views.needs.get(), zones: new Map(), width, height }
      const { machines, chips, scale, density, trafficTop } = layOutTiles(input)
      const deployments = [...chips].filter(([id]) => id.startsWith('deployment:'))
      return { machines, scale, density, trafficTop, deployments }
    }
    const before = places()
    expect(before.deployments).toHaveLength(3)
    put(cluster.deployments, object('Deployment', 'web', ready(30)))
    put(cluster.replicaSets, replicaSet(1, 30, 12))
    const pods = Array.from({ length: 30 }, (_, i) => pod(`p${i}`, { nodeName: IDS[4 + (i % 4)] }))
    put(cluster.pods, ...pods)
    expect(places()).toEqual(before)
    put(cluster.deployments, web)
    put(cluster.replicaSets, replicaSet(1, 3, 3), replicaSet(2, 1, 0))
    expect(places()).toEqual(before)
  })

  it.each([3, 100])('keeps its layout while the last of %d pods becomes ready', async (count) => {
    const { cluster, views } = await open()
    put(cluster.deployments, web)
    put(cluster.replicaSets, replicaSet(1, count, count - 1), replicaSet(2, 1, 0))
    const before = views.needs.get()
    put(cluster.replicaSets, replicaSet(1, count, count))
    expect(views.chains.get()[0]?.owned[0]?.text).toBe(`${count} of ${count} ready`)
    expect(views.needs.get()).toBe(before)
  })
})

it('counts as many Pending pods in the status line as in the waiting area', async () => {
  const { cluster, views } = await open()
  put(cluster.pods, pod('a'), pod('b'))
  expect(podSymptoms(cluster.pods.all())).toBe('')
  const rejected = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }
  put(cluster.pods, pod('c', {}, { conditions: [rejected] }))
  expect(views.waiting.get()).toHaveLength(3)
  expect(podSymptoms(cluster.pods.all())).toBe('3 pods are Pending.')
})

it('reports a failed pod, unless it was deleted', async () => {
  const { cluster } = await open()
  const deleted = { deletionTimestamp: '2026-01-01T00:00:30Z' }
  put(cluster.pods, pod('a', {}, { phase: 'Failed' }), pod('b', {}, { phase: 'Failed' }, deleted))
  expect(podSymptoms(cluster.pods.all())).toBe('1 pod failed.')
})

it("shows the ingress controller's pods only while an Ingress exists", async () => {
  const { cluster, views } = await open()
  const namespace = 'ingress-nginx'
  put(cluster.pods, pod('controller', { nodeName: 'worker-1' }, {}, { namespace }))
  expect(views.podIndex.get().count).toBe(0)
  const ingress = object('Ingress', 'shop', {})
  put(cluster.ingresses, ingress)
  expect(views.podIndex.get().pod(`${namespace}/controller`)?.location).toBe('worker-1')
  cluster.ingresses.remove(cluster.ingresses.all()[0]!)
  cluster.ingresses.flush()
  expect(views.podIndex.get().count).toBe(0)
})

it("shows meters only if the user's own pods have requests", async () => {
  const { cluster, views } = await open()
  const spec = { containers: [{ resources: { requests: { cpu: '100m' } } }] }
  put(cluster.pods, pod('coredns', spec, {}, { namespace: 'kube-system' }), pod('plain'))
  expect(views.hasMeters.get()).toBe(false)
  put(cluster.pods, pod('sized', spec))
  expect(views.hasMeters.get()).toBe(true)
})

it.each([640, 940, 1560])(
  'lets the arrow keys reach every item at a width of %d',
  async (width) => {
    const { cluster, views } = await open()
    put(cluster.deployments, web)
    put(cluster.replicaSets, replicaSet(1, 3, 3), replicaSet(2, 1, 0))
    put(cluster.pods, pod('pending'), pod('placed', { nodeName: 'worker-2' }))
    const model = views.model.get()
    const layout = layOutTiles({
      ...model,
      ...views.needs.get(),
      zones: new Map(),
      width,
      height: 540,
    })
    const rects = stageRects({ views, model, layout })
    const reached = new Set(['machine:lb-1'])
    for (const from of reached) {
      for (const direction of ['left', 'right', 'up', 'down'] as const) {
        reached.add(neighbor(rects, from, direction) ?? from)
      }
    }
    expect([...rects.keys()].filter((id) => !reached.has(id))).toEqual([])
    expect(reached).toContain('component:worker-3/kube-proxy')
    expect(reached).toContain('button:power:master-2')
  },
)
