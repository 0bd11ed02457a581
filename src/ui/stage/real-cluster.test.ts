// What the stage, the status line and the inspector derive for a real cluster.
import { describe, expect, it, vi } from 'vitest'
import type { KubeObject, ResourceRef } from '#engine/api/object'
import { ENDPOINTSLICES, NODES, PODS, STORAGECLASSES } from '#engine/api/resources'
import { statusOf } from '../kinds/built-in-kinds'
import { statusOf as lineOf } from '../kinds/cluster/current-status'
import { whatNext } from '../kinds/cluster/next'
import { relatedTo } from '../kinds/cluster/related'
import { timersOf } from '../kinds/cluster/timers'
import { reportedComponentsOn } from '../kinds/cluster/views'
import { lab } from '../kinds/machine/lab-fixture'
import { disksOf } from '../kinds/storage/disks'
import { openAttachedLab } from '../session/attached/lab'
import { type AccessByKind, accessKeyOf, type KindAccess } from '../session/objects/kind-access'
import { subjectOf } from '../session/objects/object-path'
import type { ObjectTable } from '../session/objects/table'
import { sessionFixture } from '../session/owners/session-fixture'
import { MutableSource } from '../session/sources/mutable-source'
import { workerBody } from './layout/cell-grid'
import { workerSlots } from './layout/component-slots'
import { layOutTiles } from './layout/tiles-layout'
import { stageViews } from './stage-model'

const NOW = '2026-05-04T10:00:00Z'
const ROLE = 'node-role.kubernetes.io/control-plane'
const FORBIDDEN: KindAccess = { state: 'forbidden', message: 'forbidden' }

function object(kind: string, key: string, fields: object = {}, metadata: object = {}): KubeObject {
  const [name = '', namespace] = key.split('/').reverse()
  const own = { name, namespace, uid: key, ...metadata }
  return { apiVersion: 'v1', kind, metadata: own, ...fields }
}

function node(name: string, { ready = 'True', labels = {}, taints = [] as object[] } = {}) {
  const status = { conditions: [{ type: 'Ready', status: ready, lastHeartbeatTime: NOW }] }
  return object('Node', name, { spec: { taints }, status }, { labels })
}

const master = (name: string, ready = 'True') =>
  node(name, { ready, labels: { [ROLE]: '' }, taints: [{ key: ROLE, effect: 'NoSchedule' }] })

function pod(key: string, nodeName: string, spec: object = {}, metadata: object = {}) {
  const containers = [{ name: 'main', resources: { requests: { cpu: '100m' } } }]
  const status = {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'True' }],
    containerStatuses: [{ name: 'main', ready: true, state: { running: {} } }],
  }
  return object('Pod', key, { spec: { nodeName, containers, ...spec }, status }, metadata)
}

function mirrorPod(component: string, nodeName: string) {
  const ownerReferences = [{ kind: 'Node', name: nodeName, uid: nodeName, controller: true }]
  return pod(`kube-system/${component}-${nodeName}`, nodeName, {}, { ownerReferences })
}

type Access = readonly (readonly [ResourceRef, KindAccess])[]

async function attach(objects: readonly KubeObject[], access: Access = []) {
  const api = new MutableSource({ state: 'answering' })
  const { session, change } = sessionFixture(lab([]), { capabilities: new Set(), api })
  const { cluster } = session
  const { nodes, pods, leases, services, persistentVolumeClaims } = cluster
  const tables = {
    Node: nodes,
    Pod: pods,
    Lease: leases,
    Service: services,
    PersistentVolumeClaim: persistentVolumeClaims,
  } as unknown as { readonly [kind: string]: ObjectTable }
  for (const one of objects) tables[one.kind!]!.put(one)
  for (const table of Object.values(tables)) table.flush()
  const entries = access.map(([resource, state]) => [accessKeyOf(resource), { ...state, resource }])
  ;(cluster.access as MutableSource<AccessByKind>).set(Object.fromEntries(entries))
  const channel = openAttachedLab({ cluster, nowMs: () => Date.parse(NOW) + 30_000 })
  change(await channel.state())
  return { session, channel, views: stageViews(session, false) }
}

describe('the control plane', () => {
  it('has the components with a mirror pod, and the leader that the Lease names', async () => {
    const holderIdentity = 'CP-1_0b6f6c0e-4f0c-4c55-9a3e-1d1c4a7a1f00'
    const { session } = await attach([
      master('cp-1.example.com'),
      master('cp-2.example.com'),
      master('cp-3.example.com', 'Unknown'),
      ...[1, 2, 3].map((n) => mirrorPod('kube-scheduler', `cp-${n}.example.com`)),
      mirrorPod('kube-controller-manager', 'cp-1.example.com'),
      object('Lease', 'kube-system/kube-scheduler', { spec: { holderIdentity } }),
    ])
    const on = (n: number) => reportedComponentsOn(session, `cp-${n}.example.com`)
    expect(on(1)).toMatchObject([
      { name: 'kube-controller-manager', state: 'running', active: false, standby: false },
      { name: 'kube-scheduler', state: 'running', active: true },
    ])
    expect(on(2)).toMatchObject([{ state: 'running', standby: true }])
    expect(on(3)).toMatchObject([{ state: 'unknown' }])
  })

  it("gives an untainted master a worker's card, with its components above its pods", async () => {
    const { views } = await attach([
      node('minikube', { labels: { [ROLE]: '' } }),
      node('minikube-m02'),
      mirrorPod('etcd', 'minikube'),
    ])
    const model = views.model.get()
    expect(model).toMatchObject({ masters: [], workers: ['minikube', 'minikube-m02'] })
    const size = { width: 940, height: 600, masterLines: 0 }
    const layout = layOutTiles({ ...model, ...size, zones: new Map() })
    const components = (id: string) => [...workerSlots(layout, id).keys()]
    expect(model.workers.map(components)).toEqual([['etcd'], []])
    const { y, height } = workerSlots(layout, 'minikube').get('etcd')!
    expect(workerBody(layout, 'minikube').y).toBeGreaterThan(layout.workersTop + y + height)
  })
})

describe('a Node that stops reporting', () => {
  const taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute', timeAdded: NOW }
  const tolerations = [{ key: taint.key, operator: 'Exists', tolerationSeconds: 120 }]
  const objects = [
    node('a', { ready: 'Unknown', taints: [taint] }),
    node('b', { ready: 'Unknown' }),
    node('c'),
    pod('shop/web', 'a', { tolerations }),
  ]

  it('has only the timers that follow from fields of objects', async () => {
    const timers = timersOf((await attach(objects)).session).get()
    expect(timers.map(({ description, endMicros }) => [description, endMicros])).toEqual([
      ['web is evicted from a', (Date.parse(NOW) + 120_000) * 1000],
    ])
  })

  it('is NotReady in the status line, without a cause', async () => {
    const { session } = await attach(objects)
    expect(lineOf(session).get()).toMatchObject({
      tone: 'degraded',
      statements: expect.arrayContaining(['Nodes ready: 1 of 3.', 'a and b are NotReady.']),
    })
  })
})

describe('a user with limited rights', () => {
  it("gets machines from the pods, which don't count as lost", async () => {
    const web = pod('shop/web', 'a')
    const { session, views } = await attach([web], [[NODES, FORBIDDEN]])
    expect(views.model.get().workers).toEqual(['a'])
    expect(statusOf(web, relatedTo(session, subjectOf(web)).related).word).toBe('Ready')
  })

  it('gets the sums of requests only if all pods are visible', async () => {
    const objects = [node('a'), pod('shop/web', 'a')]
    const partial: Access = [[PODS, { state: 'partial', namespaces: ['shop'] }]]
    expect((await attach(objects)).views.hasMeters.get()).toBe(true)
    expect((await attach(objects, partial)).views.hasMeters.get()).toBe(false)
  })

  it("doesn't get hidden objects reported as missing", async () => {
    const service = object('Service', 'shop/web', { spec: { selector: { app: 'web' } } })
    const fields = { spec: { storageClassName: 'fast' }, status: { phase: 'Pending' } }
    const claim = object('PersistentVolumeClaim', 'shop/data', fields)
    const hidden: Access = [ENDPOINTSLICES, STORAGECLASSES].map((kind) => [kind, FORBIDDEN])
    const { session } = await attach([service, claim], hidden)
    const { related } = relatedTo(session, subjectOf(service))
    expect(statusOf(service, related).sentence).toBe('Listing endpointslices is forbidden.')
    expect(disksOf(session).get()).toMatchObject([{ sentence: 'Its phase is Pending.' }])
    expect(whatNext(session, subjectOf(claim))).toEqual([])
  })
})

describe('the lab channel', () => {
  it('keeps its machines while only heartbeats and pods change', async () => {
    const { session, channel } = await attach([node('a')])
    const { nodes, pods } = session.cluster
    const listener = vi.fn()
    const unsubscribe = channel.subscribe(listener)
    const put = (table: object, one: KubeObject) => {
      ;(table as ObjectTable).put(one)
      for (const notify of (table as ObjectTable).flush()) notify()
    }
    put(nodes, node('a'))
    put(pods, pod('shop/web', 'a'))
    expect(listener).not.toHaveBeenCalled()
    put(nodes, node('b'))
    expect(listener).toHaveBeenCalledOnce()
    unsubscribe()
  })

  it('fails every command', async () => {
    const { channel } = await attach([])
    const [result] = await channel.command([{ type: 'powerOn', machine: 'a' }])
    expect(result).toMatchObject({ ok: false, error: expect.stringContaining('real cluster') })
  })
})
