import { beforeEach, describe, expect, it } from 'vitest'
import {
  type ApiFixture,
  apiFixture,
  createServiceAccount,
} from '../../../testing/fixtures/api-fixture'
import type { PodSpec } from '../../api/generated/core-v1'
import { EVENTS, NODES, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS } from '../../api/resources'
import type { Machine } from '../../sim/machine'
import { minutes, seconds } from '../../sim/time'
import { kubeScheduler } from './kube-scheduler'
import { nodeOf, podOf } from './testing/fixtures'

const namespace = 'default'
const process = 'kube-scheduler'

interface Inspection {
  readonly leading: boolean
  readonly queue: { readonly unschedulable: number }
  readonly decisions: readonly { readonly pod: string; readonly node?: string }[]
}

function inspect(machine: Machine): Inspection | undefined {
  const handle = machine.process(process)
  return handle?.status === 'running' ? (handle.program.inspect?.() as Inspection) : undefined
}

class SchedulerFixture {
  readonly api: ApiFixture

  constructor(masters: number) {
    this.api = apiFixture({ masters })
    createServiceAccount(this.api)
    for (const { id } of this.api.masters) {
      this.api.start(process, kubeScheduler({ server: 'localhost:6443' }), id)
    }
    this.api.until(() => this.leader !== undefined)
  }

  get leader(): Machine | undefined {
    return this.api.masters.find((machine) => inspect(machine)?.leading)
  }

  addNode(name: string): void {
    const { api } = this
    const { status, ...node } = nodeOf(name)
    const all = { capacity: status.allocatable, allocatable: status.allocatable }
    expect(api.runTask(api.client.create(NODES, node))).toMatchObject({ ok: true })
    const target = { name, subresource: 'status' }
    api.runTask(api.client.patch(NODES, target, 'merge', { status: all }))
    api.runTask(api.client.patch(NODES, { name }, 'merge', { spec: { taints: null } }))
  }

  addPod(name: string, cpu: string, more: Partial<PodSpec> = {}): void {
    const { spec, metadata } = podOf(name, { requests: { cpu } })
    const pod = { metadata: { name: metadata.name, namespace }, spec: { ...spec, ...more } }
    const created = this.api.runTask(this.api.clientOf(0).create(PODS, pod))
    expect(created).toMatchObject({ ok: true })
  }

  pod(name: string) {
    const found = this.api.runTask(this.api.client.get(PODS, { namespace, name }))
    return found.ok ? found.value : undefined
  }

  nodeOf(name: string): string | undefined {
    return this.pod(name)?.spec.nodeName
  }

  messages(name: string): string[] {
    const listed = this.api.runTask(this.api.client.list(EVENTS, { namespace }))
    const items = listed.ok ? listed.value.items : []
    return items
      .filter(({ involvedObject }) => involvedObject.name === name)
      .map(({ reason, message }) => `${reason}: ${message}`)
  }

  forceDelete(name: string): void {
    const target = { namespace, name }
    this.api.runTask(this.api.client.delete(PODS, target, { gracePeriodSeconds: 0 }))
  }
}

function addPriorities(api: ApiFixture): void {
  const path = '/apis/scheduling.k8s.io/v1/priorityclasses'
  const typeMeta = { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass' }
  for (const [name, value] of [
    ['low', 10],
    ['high', 1000],
  ] as const) {
    const body = { ...typeMeta, metadata: { name }, value }
    expect(api.runTask(api.client.send({ method: 'POST', path, body })).status).toBe(201)
  }
}

describe('kube-scheduler', () => {
  let fixture: SchedulerFixture
  beforeEach(() => {
    fixture = new SchedulerFixture(1)
  })

  it('counts the old request of a resized pod until its kubelet reports the new one', () => {
    const { api } = fixture
    fixture.addNode('n1')
    fixture.addPod('large', '3500m')
    api.until(() => fixture.nodeOf('large') === 'n1')
    const [{ name = '', image } = {}] = fixture.pod('large')?.spec.containers ?? []
    const patch = (subresource: string, body: object) => {
      const target = { namespace, name: 'large', subresource }
      expect(api.runTask(api.client.patch(PODS, target, 'strategic-merge', body)).ok).toBe(true)
    }
    const report = (cpu: string) => {
      const status = { name, image, imageID: '', ready: true, restartCount: 0 }
      const resources = { allocatedResources: { cpu }, resources: { requests: { cpu } } }
      patch('status', { status: { containerStatuses: [{ ...status, ...resources }] } })
    }
    report('3500m')
    patch('resize', { spec: { containers: [{ name, resources: { requests: { cpu: '1' } } }] } })
    fixture.addPod('waiting', '2')
    api.advance(seconds(20))
    expect(fixture.nodeOf('waiting')).toBeUndefined()
    report('1')
    api.until(() => fixture.nodeOf('waiting') === 'n1', seconds(2))
  })

  it('binds a pending pod as soon as a node is added', () => {
    fixture.addPod('a', '1')
    fixture.api.advance(seconds(2))
    expect(fixture.pod('a')?.status.conditions).toMatchObject([
      {
        type: 'PodScheduled',
        reason: 'Unschedulable',
        message: 'no nodes available to schedule pods',
      },
    ])
    fixture.addNode('n1')
    fixture.api.until(() => fixture.nodeOf('a') === 'n1', seconds(2))
    fixture.api.advance(seconds(1))
    expect(fixture.messages('a')).toContain('Scheduled: Successfully assigned default/a to n1')
    const { decisions } = inspect(fixture.api.masters[0] as Machine) as Inspection
    expect(decisions).toMatchObject([{ pod: 'default/a', node: 'n1', nodes: 1, feasible: 1 }])
  })

  it('reserves the resources that preemption freed for the preemptor', () => {
    const { api } = fixture
    addPriorities(api)
    fixture.addNode('n1')
    fixture.addPod('victim', '4', { priorityClassName: 'low' })
    api.until(() => fixture.nodeOf('victim') === 'n1')
    fixture.addPod('winner', '4', { priorityClassName: 'high' })
    api.until(() => fixture.pod('winner')?.status.nominatedNodeName === 'n1')
    const victim = fixture.pod('victim')
    expect(victim?.metadata.deletionTimestamp).toBeDefined()
    expect(victim?.status.conditions).toContainEqual(
      expect.objectContaining({ type: 'DisruptionTarget', reason: 'PreemptionByScheduler' }),
    )
    const { uid } = fixture.pod('winner')?.metadata ?? {}
    fixture.addPod('thief', '4', { priorityClassName: 'low' })
    api.advance(seconds(2))
    expect(fixture.messages('victim')).toContain(`Preempted: Preempted by pod ${uid} on node n1`)
    fixture.forceDelete('victim')
    api.until(() => fixture.nodeOf('winner') === 'n1', seconds(5))
    api.advance(minutes(6))
    expect(fixture.nodeOf('thief')).toBeUndefined()
    fixture.forceDelete('winner')
    api.until(() => fixture.nodeOf('thief') === 'n1', seconds(5))
  })

  it('releases the reserved resources when the nominated pod is deleted', () => {
    const { api } = fixture
    addPriorities(api)
    fixture.addNode('n1')
    fixture.addPod('victim', '4', { priorityClassName: 'low' })
    api.until(() => fixture.nodeOf('victim') === 'n1')
    fixture.addPod('winner', '4', { priorityClassName: 'high' })
    api.until(() => fixture.pod('winner')?.status.nominatedNodeName === 'n1')
    fixture.addPod('next', '4', { priorityClassName: 'low' })
    api.advance(seconds(1))
    fixture.forceDelete('victim')
    fixture.forceDelete('winner')
    api.until(() => fixture.nodeOf('next') === 'n1', seconds(5))
  })

  it('schedules a pod once its PersistentVolumeClaim exists and is bound', () => {
    const { api } = fixture
    const claim = { metadata: { name: 'data', namespace } }
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
    const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }]
    fixture.addNode('n1')
    fixture.addPod('a', '1', { volumes })
    api.advance(seconds(2))
    expect(fixture.messages('a')).toEqual([
      'FailedScheduling: 0/1 nodes are available: persistentvolumeclaim "data" not found. not found',
    ])
    const annotations = { 'pv.kubernetes.io/bind-completed': 'yes' }
    const bound = {
      metadata: { ...claim.metadata, annotations },
      spec: { ...spec, volumeName: 'pv-1' },
    }
    const disk = {
      accessModes: spec.accessModes,
      capacity: { storage: '1Gi' },
      hostPath: { path: '/x' },
    }
    api.runTask(api.client.create(PERSISTENTVOLUMES, { metadata: { name: 'pv-1' }, spec: disk }))
    expect(api.runTask(api.client.create(PERSISTENTVOLUMECLAIMS, bound)).ok).toBe(true)
    api.until(() => fixture.nodeOf('a') === 'n1', seconds(2))
  })
})

describe('kube-scheduler replicas', () => {
  it('fail over when the leader dies, and bind each pod once', () => {
    const fixture = new SchedulerFixture(3)
    const { api } = fixture
    const names = ['a', 'b', 'c', 'd', 'e', 'f']
    fixture.addNode('n1')
    fixture.addNode('n2')
    for (const name of names) fixture.addPod(name, '1')
    api.until(() => names.some((name) => fixture.nodeOf(name)))
    const first = fixture.leader
    const placed = names.map((name) => fixture.nodeOf(name))
    if (first?.id === 'master-1') first.process(process)?.terminate()
    else first?.powerOff('abrupt')
    fixture.addPod('g', '1')
    api.until(() => [...names, 'g'].every((name) => fixture.nodeOf(name)), minutes(2))
    expect(fixture.leader?.id).not.toBe(first?.id)
    for (const [index, node] of placed.entries()) {
      if (node) expect(fixture.nodeOf(names[index] as string)).toBe(node)
    }
    const perNode = [...names, 'g'].filter((name) => fixture.nodeOf(name) === 'n1').length
    expect(perNode).toBeLessThanOrEqual(4)
    expect(perNode).toBeGreaterThanOrEqual(3)
  })
})
