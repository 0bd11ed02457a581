import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { LabState } from '#engine/lab/state'
import type { ObjectTable } from '../../session/objects/table'
import { sessionFixture } from '../../session/owners/session-fixture'
import { lab, machine } from '../machine/lab-fixture'
import { detachTimersOf, disksOf, volumeWaitsOf } from './disks'
import { diskMismatch } from './mismatch'

const DRIVER = 'disk.csi.kubarium.io'
const SECOND = 1_000_000

function object(kind: string, name: string, fields: object, metadata: object = {}) {
  const namespace = /^(Pod|PersistentVolumeClaim)$/.test(kind) ? 'default' : undefined
  return {
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace, uid: name, ...metadata },
    ...fields,
  }
}

const ready = (status: string) => ({ conditions: [{ type: 'Ready', status }] })
const node = (name: string, status = 'True') =>
  object('Node', name, { spec: {}, status: ready(status) })
const deleted = { deletionTimestamp: '2026-01-01T00:00:00Z' }

function driverPod(app: string, nodeName: string, status = 'True') {
  const metadata = { namespace: 'kube-system', labels: { app } }
  return object(
    'Pod',
    `${app}-${nodeName}`,
    { spec: { nodeName }, status: ready(status) },
    metadata,
  )
}

function claim(spec: object, phase = 'Pending', metadata = {}) {
  const resources = { requests: { storage: '1Gi' } }
  const fields = { spec: { resources, ...spec }, status: { phase } }
  return object('PersistentVolumeClaim', 'data', fields, metadata)
}

function volume(
  spec: object = { csi: { driver: DRIVER, volumeHandle: 'vol-1' } },
  phase = 'Bound',
) {
  const claimRef = { namespace: 'default', name: 'data', uid: 'data' }
  const fields = { spec: { claimRef, accessModes: ['ReadWriteOnce'], ...spec }, status: { phase } }
  return object('PersistentVolume', 'pvc-data', fields)
}

function pod(name: string, nodeName?: string, phase = 'Pending', metadata = {}) {
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]
  return object('Pod', name, { spec: { nodeName, volumes }, status: { phase } }, metadata)
}

function attachment(nodeName: string, status: object = { attached: true }) {
  const spec = { attacher: DRIVER, nodeName, source: { persistentVolumeName: 'pvc-data' } }
  return object('VolumeAttachment', `csi-${nodeName}`, { spec, status })
}

const storageClass = (provisioner: string, volumeBindingMode = 'Immediate') =>
  object('StorageClass', 'fast', { provisioner, volumeBindingMode })
const bound = claim({ volumeName: 'pvc-data' }, 'Bound')
const fast = claim({ storageClassName: 'fast' })

/** Opens a session with two healthy workers and the CSI driver. Later objects replace earlier ones. */
function open(objects: readonly object[], changes: Partial<LabState> = {}) {
  const spec = { ...defaultSpec, storage: true }
  const state = { ...lab([machine('worker-1'), machine('worker-2')]), ...changes }
  const { session } = sessionFixture(state, { spec })
  const { cluster } = session
  const tables: { readonly [kind: string]: unknown } = {
    Node: cluster.nodes,
    Pod: cluster.pods,
    PersistentVolume: cluster.persistentVolumes,
    PersistentVolumeClaim: cluster.persistentVolumeClaims,
    VolumeAttachment: cluster.volumeAttachments,
    StorageClass: cluster.storageClasses,
    CSIDriver: cluster.csiDrivers,
  }
  const put = (...all: readonly object[]) => {
    for (const one of all as KubeObject[]) {
      const table = tables[one.kind ?? ''] as ObjectTable
      table.put(one)
      table.flush()
    }
  }
  put(object('CSIDriver', DRIVER, { spec: {} }), driverPod('csi-disk-controller', 'worker-2'))
  for (const name of ['worker-1', 'worker-2']) put(node(name), driverPod('csi-disk-node', name))
  put(...objects)
  const disk = () => disksOf(session).get()[0]!
  return { session, state, put, disk, wait: () => volumeWaitsOf(session).get()['default/new'] }
}

describe('a disk', () => {
  const nfs = volume({ nfs: { server: 'nas', path: '/' }, accessModes: ['ReadWriteMany'] })
  const hostPath = volume({ hostPath: { path: '/data' } })
  const twoPods = [pod('a', 'worker-1', 'Running'), pod('b', 'worker-2', 'Running')]
  const kept = volume({ persistentVolumeReclaimPolicy: 'Retain' }, 'Released')
  it.each<[string, string, string | undefined, readonly object[]]>([
    ['No default class', 'amber', undefined, [claim({})]],
    ['No matching volume', 'amber', undefined, [fast]],
    ['Volume missing', 'amber', undefined, [claim({ volumeName: 'other' })]],
    ['Waiting for a pod', 'blue', undefined, [fast, storageClass(DRIVER, 'WaitForFirstConsumer')]],
    [
      'Scheduler bypassed',
      'amber',
      undefined,
      [fast, storageClass(DRIVER, 'WaitForFirstConsumer'), pod('a', 'worker-1')],
    ],
    ['Provisioning', 'blue', undefined, [fast, storageClass(DRIVER)]],
    ['No provisioner', 'amber', undefined, [fast, storageClass('example.com/nfs')]],
    [
      'Provisioner not ready',
      'amber',
      undefined,
      [fast, storageClass(DRIVER), driverPod('csi-disk-controller', 'worker-2', 'False')],
    ],
    ['Not attached', 'grey', undefined, [bound, volume()]],
    ['Attaching', 'blue', 'worker-1', [bound, volume(), attachment('worker-1', {})]],
    ['Used by a', 'green', 'worker-1', [bound, volume(), attachment('worker-1'), ...twoPods]],
    [
      'Stuck on worker-1',
      'amber',
      'worker-1',
      [bound, volume(), attachment('worker-1'), node('worker-1', 'Unknown')],
    ],
    ['Shared by 2 pods', 'green', undefined, [bound, nfs, ...twoPods]],
    ['Differs on 2 nodes', 'amber', undefined, [bound, hostPath, ...twoPods]],
    ['Released, files kept', 'grey', undefined, [kept]],
  ])('shows “%s” in %s', (brief, tone, place, objects) => {
    const { session, disk } = open(objects)
    expect(disksOf(session).get()).toHaveLength(1)
    expect([disk().brief, disk().tone, disk().node]).toEqual([brief, tone, place])
  })

  it('is marked while its worker is off but still Ready', () => {
    const { disk, state } = open([bound, volume(), attachment('worker-1'), ...twoPods])
    expect(diskMismatch(disk(), state)).toBeUndefined()
    const machines = [{ ...machine('worker-1'), power: 'off' as const }]
    expect(diskMismatch(disk(), { ...state, machines })?.brief).toBe('worker-1 is off')
  })
})

describe('a pod with a claim', () => {
  const held = [bound, volume(), attachment('worker-1'), pod('new', 'worker-2')]

  it('names a claim that is missing, and leaves the choice of a node to the scheduler', () => {
    const { put, wait } = open([pod('new')])
    expect(wait()?.sentence).toBe("Claim data doesn't exist.")
    put(fast, storageClass(DRIVER, 'WaitForFirstConsumer'))
    expect(wait()).toBeUndefined()
  })

  it('names the pod that has the disk on a healthy node', () => {
    const { put, wait } = open([...held, pod('old', 'worker-1', 'Running')])
    expect(wait()).toMatchObject({ isBlocked: true, sentence: expect.stringContaining('for old') })
    put(pod('old', 'worker-1', 'Running', deleted))
    expect(wait()).toMatchObject({ isBlocked: false, brief: 'Disk is on worker-1' })
  })

  it('has no countdown while the API still has the old pod of a dead node', () => {
    const { wait } = open([
      ...held,
      node('worker-1', 'Unknown'),
      pod('old', 'worker-1', 'Running', deleted),
    ])
    expect(wait()?.sentence).toContain('old may still be writing')
    expect(wait()?.countdown).toBeUndefined()
  })

  it('counts down six minutes from the start of the wait for an unmount', () => {
    const detachWaits = [
      { volume: 'pvc-data', node: 'worker-1', since: 10 * SECOND, until: 370 * SECOND },
    ]
    const { session, state, wait } = open([...held, node('worker-1', 'Unknown')], { detachWaits })
    expect(wait()?.countdown?.endMs).toBe(state.epochMs + 370_000)
    expect(detachTimersOf(session).get()).toMatchObject([{ endMicros: 370 * SECOND }])
  })

  it('waits for the node plugin once the disk is attached, and only if that is down', () => {
    const { put, wait } = open([bound, volume(), attachment('worker-2'), pod('new', 'worker-2')])
    expect(wait()).toBeUndefined()
    put(driverPod('csi-disk-node', 'worker-2', 'False'))
    expect(wait()?.brief).toBe('Node plugin is down')
  })
})
