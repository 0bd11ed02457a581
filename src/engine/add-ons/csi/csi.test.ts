import { beforeAll, describe, expect, it } from 'vitest'
import { isAvailable } from '../../../testing/scenario/queries'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import type { KubeObject } from '../../api/object'
import {
  CSINODES,
  DEPLOYMENTS,
  EVENTS,
  LEASES,
  NODES,
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  PODS,
  STORAGECLASSES,
  VOLUMEATTACHMENTS,
} from '../../api/resources'
import type { DiskState } from '../../lab/state'
import { minutes, seconds } from '../../sim/time'
import type { DiskRequest } from './backend/api'
import { spreadOverZones } from './controller/topology'

const gib = 2 ** 30

const claim = (name: string, spec: object = {}): KubeObject =>
  ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
  }) as KubeObject

const immediateClass = (name: string, provisioner: string, more: object = {}): KubeObject =>
  ({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    provisioner,
    ...more,
  }) as KubeObject

/** A pod that appends its name to a file on the claim of the same name. */
const pod = (name: string, spec: object = {}): KubeObject =>
  ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      terminationGracePeriodSeconds: 1,
      containers: [
        {
          name: 'c',
          image: 'busybox:1.36',
          command: ['sh', '-c', `mkdir -p /data/d; echo ${name} >> /data/d/names; sleep 1d`],
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
        },
      ],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: name } }],
      ...spec,
    },
  }) as KubeObject

const diskOf = (c: Scenario, name: string) =>
  c.cluster.storage?.state().disks.find((disk) => disk.claim === `default/${name}`)

function namesOn(c: Scenario, name: string): string | undefined {
  const device = c.cluster.storage?.backend?.device(diskOf(c, name)?.id ?? '')
  const file = device?.fileSystem?.tree.node(['d', 'names'])
  return file?.type === 'file' ? file.content : undefined
}

function awaitPod(c: Scenario, name: string): DiskState {
  const isReady = () => c.view(PODS).all.some((p) => p.metadata.name === name && isAvailable(p))
  c.until(`${name} is ready`, isReady)
  c.advance(seconds(1))
  return diskOf(c, name) as DiskState
}

function start(c: Scenario, name: string, spec?: object): DiskState {
  c.apply([claim(name, spec), pod(name)])
  return awaitPod(c, name)
}

function awaitEvent(c: Scenario, name: string, reason: string): string {
  const find = () =>
    c.view(EVENTS).all.find((e) => e.involvedObject.name === name && e.reason === reason)
  c.until(`${name} has the event ${reason}`, () => find() !== undefined)
  return find()?.message ?? ''
}

describe('the CSI driver with a storage array', () => {
  const driver = 'disk.csi.kubarium.io'
  let c: Scenario
  beforeAll(() => {
    c = scenario({ masters: 1, workers: 3, storage: true })
    c.boot()
    c.apply(immediateClass('now', driver))
  })

  it('provisions, attaches, expands, clones, detaches and deletes a disk', () => {
    const disk = start(c, 'a')
    expect(disk).toMatchObject({ phase: 'attached', sizeBytes: gib, usedBytes: 2 })
    const volume = c.get(PERSISTENTVOLUMES, disk.name)
    expect(volume?.spec).toMatchObject({ csi: { driver, volumeHandle: disk.id, fsType: 'ext4' } })
    expect(volume?.spec.nodeAffinity).toBeUndefined()
    expect(volume?.metadata.finalizers).toContain('external-attacher/disk-csi-kubarium-io')

    const resources = { requests: { storage: '2Gi' } }
    c.patch(PERSISTENTVOLUMECLAIMS, 'default/a', { spec: { resources } })
    awaitEvent(c, 'a', 'FileSystemResizeSuccessful')
    const { status } = c.get(PERSISTENTVOLUMECLAIMS, 'default/a') ?? {}
    expect([status?.capacity?.storage, status?.conditions ?? []]).toEqual(['2Gi', []])

    start(c, 'copy', { resources, dataSource: { kind: 'PersistentVolumeClaim', name: 'a' } })
    expect([namesOn(c, 'a'), namesOn(c, 'copy')]).toEqual(['a\n', 'a\ncopy\n'])

    c.delete(PODS, 'default/a')
    c.delete(PERSISTENTVOLUMECLAIMS, 'default/a')
    c.until('the volume is deleted', () => !c.view(PERSISTENTVOLUMES).get(disk.name))
    expect(diskOf(c, 'a')).toBeUndefined()
  })

  it('never attaches a disk to a second machine', () => {
    const { id, machine } = start(c, 'held')
    const params = { id, machine: machine === 'worker-1' ? 'worker-2' : 'worker-1' }
    const request: DiskRequest = { operation: 'attachDisk', params }
    const { network } = c.cluster.outside.env
    const called = c.inject('test', () => network.call('storage:443', request, seconds(9), 'test'))
    c.advance(seconds(10))
    expect(called.value).toMatchObject({ value: { error: { code: 'VolumeInUse' } } })
  })

  it.each([
    ['many', { accessModes: ['ReadWriteMany'] }, 'MULTI_NODE_MULTI_WRITER not supported'],
    ['huge', { resources: { requests: { storage: '1Pi' } } }, 'code = OutOfRange'],
    ['selects', { selector: { matchLabels: { a: 'b' } } }, 'claim Selector is not supported'],
    ['orphan', { dataSource: { kind: 'PersistentVolumeClaim', name: 'no' } }, '"no" not found'],
  ])('refuses the claim %s', (name, spec, error) => {
    c.apply(claim(name, { storageClassName: 'now', ...spec }))
    expect(awaitEvent(c, name, 'ProvisioningFailed')).toContain(error)
  })

  it('reports a slow attach as a timeout, and completes it once the fault is removed', () => {
    c.perform({ type: 'slowAttach', delay: '1h' })
    c.apply([claim('slow'), pod('slow')])
    c.advance(seconds(70))
    expect(diskOf(c, 'slow')?.phase).toBe('attaching')
    expect(c.list(VOLUMEATTACHMENTS).flatMap((a) => a.status?.attachError?.message ?? [])).toEqual([
      'rpc error: code = DeadlineExceeded desc = context deadline exceeded',
    ])
    c.perform({ type: 'slowAttach', delay: '0s' })
    awaitPod(c, 'slow')
  })

  it('releases its Lease when stopped, provisions nothing while down, and catches up', () => {
    const scale = (replicas: number) =>
      c.patch(DEPLOYMENTS, 'kube-system/csi-disk-controller', { spec: { replicas } })
    scale(0)
    c.advance(seconds(5))
    expect(c.get(LEASES, 'kube-system/csi-disk-controller')?.spec.holderIdentity).toBe('')
    c.apply(claim('late', { storageClassName: 'now' }))
    c.advance(minutes(1))
    expect(diskOf(c, 'late')).toBeUndefined()
    scale(2)
    awaitEvent(c, 'late', 'ProvisioningSucceeded')
  })

  it('survives the loss of its leader’s worker, which keeps its disks until it is removed', () => {
    const leader = c.sim.machines.find(({ processes }) =>
      processes.some(
        ({ name, status, program }) =>
          name.startsWith('csi-disk-driver') &&
          status === 'running' &&
          (program.inspect?.() as { leading: boolean } | undefined)?.leading,
      ),
    )?.id as string
    c.apply([claim('stuck'), pod('stuck', { nodeSelector: { 'kubernetes.io/hostname': leader } })])
    awaitPod(c, 'stuck')
    c.perform({ type: 'powerOff', machine: leader })
    c.apply(claim('next', { storageClassName: 'now' }))
    c.until('the other replica provisions', () => diskOf(c, 'next') !== undefined, seconds(80))
    expect(diskOf(c, 'stuck')).toMatchObject({ phase: 'attached', machine: leader })
    c.perform({ type: 'removeWorker', machine: leader })
    expect([diskOf(c, 'stuck')?.phase, namesOn(c, 'stuck')]).toEqual(['available', 'stuck\n'])
  })
})

describe('the CSI driver in a cloud', () => {
  const driver = 'pd.csi.storage.gke.io'
  const zoneKey = 'topology.gke.io/zone'
  let c: Scenario
  beforeAll(() => {
    const gke = { provider: 'cloud', hosted: true, managed: 'gke' } as const
    c = scenario({ ...gke, masters: 1, workers: 2, zones: ['a', 'b', 'c', 'd'], storage: true })
    c.boot()
  })

  it('has the provider’s names, and bills whole gibibytes in the pod’s zone', () => {
    expect(c.get(STORAGECLASSES, 'standard-rwo')?.provisioner).toBe(driver)
    const before = c.state.provider?.millsPerHour ?? 0
    const disk = start(c, 'a', { resources: { requests: { storage: '78G' } } })
    expect(disk).toMatchObject({
      sizeBytes: 73 * gib,
      zone: c.sim.machine(disk.machine ?? '')?.spec.zone,
    })
    expect(c.state.provider?.millsPerHour).toBe(before + 10)
    expect(c.get(CSINODES, disk.machine ?? '')?.spec.drivers[0]?.topologyKeys).toEqual([zoneKey])
    expect(c.get(PERSISTENTVOLUMES, disk.name)?.spec.nodeAffinity?.required).toEqual({
      nodeSelectorTerms: [
        { matchExpressions: [{ key: zoneKey, operator: 'In', values: [disk.zone] }] },
      ],
    })
  })

  it('waits for quota', () => {
    c.perform({ type: 'setCloudQuota', quota: 'diskGib', max: 73 })
    c.apply([claim('over'), pod('over')])
    expect(awaitEvent(c, 'over', 'ProvisioningFailed')).toMatch(/ResourceExhausted.*SSD_TOTAL_GB/)
    c.perform({ type: 'setCloudQuota', quota: 'diskGib', max: 100 })
    awaitPod(c, 'over')
  })

  it('makes the autoscaler add one worker, in the zone of a pod’s disk', () => {
    const allowedTopologies = [{ matchLabelExpressions: [{ key: zoneKey, values: ['d'] }] }]
    c.apply(immediateClass('far', driver, { allowedTopologies }))
    expect(start(c, 'far', { storageClassName: 'far' }).zone).toBe('d')
    const zones = c.list(NODES).map(({ metadata }) => metadata.labels?.[zoneKey])
    expect(zones.sort()).toEqual(['a', 'b', 'd'])
  })
})

it('spreads the claims of a StatefulSet over the zones, and keeps those of one pod together', () => {
  const zonesOf = (volume: string) =>
    [0, 1, 2].map((ordinal) => spreadOverZones(`${volume}-db-${ordinal}`, ['c', 'a', 'b', 'a']))
  expect(new Set(zonesOf('data')).size).toBe(3)
  expect(zonesOf('logs')).toEqual(zonesOf('data'))
})
