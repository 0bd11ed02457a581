import { beforeAll, describe, expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { createBoundClaim, podTemplate } from '../../../../testing/fixtures/controller-workloads'
import { type Scenario, scenario } from '../../../../testing/scenario/scenario'
import { isReady } from '../../../api/machinery/conditions'
import { resourcePath } from '../../../api/object'
import {
  EVENTS,
  NODES,
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  PODS,
  STORAGECLASSES,
  VOLUMEATTACHMENTS,
} from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'
import { setUpVolumeBinder } from '../volume-binder/controller'
import { setUpAttachDetach } from './controller'

let c: Scenario
const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

function createPod(name: string, node: string, volume: object): void {
  const spec = {
    nodeSelector: { 'kubernetes.io/hostname': node },
    containers: [{ name: 'c', image: 'nginx', volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
    volumes: [{ name: 'v', ...volume }],
  }
  c.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec } as never)
}

const useDisk = (name: string, node: string) =>
  createPod(name, node, { persistentVolumeClaim: { claimName: 'disk' } })
const untilReady = (name: string, timeout = minutes(1)) =>
  c.until(`${name} is ready`, () => isReady(c.view(PODS).get(`default/${name}`)), timeout)
const attachedNodes = () => c.list(VOLUMEATTACHMENTS).map(({ spec }) => spec.nodeName)
const reportedVolumes = (node: string) => c.get(NODES, node)?.status.volumesAttached ?? []
const volumeName = () => c.get(PERSISTENTVOLUMECLAIMS, 'default/disk')?.spec.volumeName

function events(name: string): string[] {
  return c
    .list(EVENTS, 'default')
    .filter(({ involvedObject }) => involvedObject.name === name)
    .map(({ reason, message }) => `${reason}: ${message}`)
}

function forceDelete(name: string): void {
  const path = resourcePath(PODS, { namespace: 'default', name })
  c.send({ method: 'DELETE', path, query: { gracePeriodSeconds: '0' } })
}

// Each test continues from the one before it.
describe('a ReadWriteOnce disk', () => {
  beforeAll(() => {
    c = scenario({ masters: 1, workers: 3, storage: true })
    c.boot()
    const metadata = { name: 'disk' }
    c.apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claimSpec } as never)
  })

  it('is provisioned for the first pod, and attached to its node', () => {
    useDisk('first', 'worker-1')
    untilReady('first')
    expect(attachedNodes()).toEqual(['worker-1'])
    expect(reportedVolumes('worker-1')).toHaveLength(1)
    expect(c.get(PODS, 'default/first')?.status.nominatedNodeName).toBeUndefined()
    expect(events('first')).toContain(
      `SuccessfulAttachVolume: AttachVolume.Attach succeeded for volume "${volumeName()}" `,
    )
  })

  it('moves to another node only after its pod is gone (CM16)', () => {
    useDisk('second', 'worker-2')
    c.advance(seconds(30))
    expect(attachedNodes()).toEqual(['worker-1'])
    expect(events('second')).toContain(
      `FailedAttachVolume: Multi-Attach error for volume "${volumeName()}" Volume is already used by pod(s) first`,
    )
    c.delete(PODS, 'default/first')
    untilReady('second')
    expect(attachedNodes()).toEqual(['worker-2'])
    expect(reportedVolumes('worker-1')).toEqual([])
  })

  it('can grow only while its class allows that', () => {
    const resize = (storage: string) => {
      const path = resourcePath(PERSISTENTVOLUMECLAIMS, { namespace: 'default', name: 'disk' })
      const body = { spec: { resources: { requests: { storage } } } }
      return c.send({ method: 'PATCH', path, contentType: 'application/merge-patch+json', body })
    }
    expect(resize('2Gi').ok).toBe(true)
    c.patch(STORAGECLASSES, 'standard', { allowVolumeExpansion: false })
    c.advance(seconds(1))
    expect(resize('3Gi')).toMatchObject({ error: { code: 403 } })
    expect(events('disk')).toContain(
      'ExternalExpanding: waiting for an external controller to expand this PVC',
    )
  })

  it('stays attached when the controller manager restarts', () => {
    const [before] = c.list(VOLUMEATTACHMENTS)
    c.perform({ type: 'crashProcess', machine: 'master-1', process: 'kube-controller-manager' })
    c.advance(minutes(2))
    expect(c.list(VOLUMEATTACHMENTS)).toEqual([before])
    expect(reportedVolumes('worker-2')).toHaveLength(1)
  })

  it('is detached from a dead node six minutes after its pod is deleted', () => {
    c.perform({ type: 'powerOff', machine: 'worker-2' })
    forceDelete('second')
    const since = c.now
    useDisk('third', 'worker-3')
    c.advance(seconds(355))
    expect(attachedNodes()).toEqual(['worker-2'])
    const [wait] = c.state.detachWaits ?? []
    expect(wait).toMatchObject({ volume: volumeName(), node: 'worker-2' })
    expect(Math.abs((wait?.since ?? 0) - since)).toBeLessThan(seconds(1))
    untilReady('third')
    expect(c.state.detachWaits).toBeUndefined()
  })

  it('is detached at once from a dead node that is out of service', () => {
    c.perform({ type: 'powerOff', machine: 'worker-3' })
    useDisk('fourth', 'worker-1')
    c.advance(minutes(1))
    const taint = { key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }
    const taints = [...(c.get(NODES, 'worker-3')?.spec.taints ?? []), taint]
    c.patch(NODES, 'worker-3', { spec: { taints } })
    untilReady('fourth', minutes(2))
    expect(attachedNodes()).toEqual(['worker-1'])
  })

  it('is deleted with the pod if it is a generic ephemeral volume', () => {
    createPod('scratch', 'worker-1', { ephemeral: { volumeClaimTemplate: { spec: claimSpec } } })
    untilReady('scratch')
    expect(c.get(PERSISTENTVOLUMECLAIMS, 'default/scratch-v')?.status?.phase).toBe('Bound')
    c.delete(PODS, 'default/scratch')
    c.until('the volume is deleted', () => c.list(PERSISTENTVOLUMES).length === 1)
    expect(attachedNodes()).toEqual(['worker-1'])
  })
})

it('attaches a volume only once its node leaves that to the controller', () => {
  const c = controllerFixture([setUpAttachDetach, setUpVolumeBinder])
  createBoundClaim(c)
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'disk' } }]
  c.create(PODS, 'p', podTemplate('sleep', { nodeName: 'node-2', volumes }).spec)
  c.advance(seconds(5))
  expect(c.list(VOLUMEATTACHMENTS)).toEqual([])
  const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' }
  c.runTask(c.client.patch(NODES, { name: 'node-2' }, 'merge', { metadata: { annotations } }))
  c.until(() => c.list(VOLUMEATTACHMENTS).length > 0, minutes(4))
  expect(c.list(VOLUMEATTACHMENTS)).toMatchObject([
    { spec: { nodeName: 'node-2', source: { persistentVolumeName: 'disk' } } },
  ])
})
