import { expect, it } from 'vitest'
import {
  type ControllerFixture,
  controllerFixture,
} from '../../../../testing/fixtures/controller-fixture'
import { webSpec } from '../../../../testing/fixtures/controller-workloads'
import {
  CONTROLLERREVISIONS,
  PERSISTENTVOLUMECLAIMS,
  PODS,
  STATEFULSETS,
} from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { garbageCollector } from '../garbage-collector/controller'
import { claimProtectionController } from '../storage-protection/controller'
import { setUpStatefulSets } from './controller'

const controllers = [setUpStatefulSets, garbageCollector, claimProtectionController]

const labels = { app: 's' }
const names = (c: ControllerFixture) =>
  c.list(PERSISTENTVOLUMECLAIMS).map(({ metadata }) => metadata.name)

function create(c: ControllerFixture, policy: object, image = 'sleep'): void {
  c.create(STATEFULSETS, 's', {
    replicas: 2,
    serviceName: 's',
    podManagementPolicy: 'Parallel',
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'c', image }] } },
    persistentVolumeClaimRetentionPolicy: policy,
    volumeClaimTemplates: [
      {
        metadata: { name: 'data' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      },
    ],
  })
  c.until(() => c.get(STATEFULSETS, 's').status.readyReplicas === 2 || image !== 'sleep')
}
const remove = (c: ControllerFixture) => {
  const options = { propagationPolicy: 'Background' } as const
  c.runTask(c.client.delete(STATEFULSETS, { namespace: 'default', name: 's' }, options))
}

it('retains PVCs, or deletes them with the StatefulSet or a pod, according to the retention policy (CM4)', () => {
  const retaining = controllerFixture(controllers)
  create(retaining, { whenScaled: 'Retain', whenDeleted: 'Retain' })
  remove(retaining)
  retaining.advance(seconds(30))
  expect(names(retaining)).toEqual(['data-s-0', 'data-s-1'])

  const c = controllerFixture(controllers)
  create(c, { whenScaled: 'Delete', whenDeleted: 'Delete' })
  c.patch(STATEFULSETS, 's', { replicas: 1 })
  c.until(() => names(c).length === 1)
  expect(names(c)).toEqual(['data-s-0'])
  c.patch(STATEFULSETS, 's', { replicas: 2 })
  c.until(() => c.get(STATEFULSETS, 's').status.readyReplicas === 2)
  remove(c)
  c.until(() => names(c).length === 0)
})

it('replaces a failed pod without a Recreating event', () => {
  const c = controllerFixture(controllers)
  create(c, {}, 'exit:1')
  c.until(() => c.events('s').some((text) => text.includes('Delete Pod s-0')))
  expect(c.events('s').some((text) => text.includes('Recreating'))).toBe(false)
  expect(c.list(PODS).length).toBeLessThanOrEqual(2)
})

it('creates no pod for a PVC that is being deleted, and then a new PVC', () => {
  const c = controllerFixture(controllers)
  create(c, {})
  const claim = { namespace: 'default', name: 'data-s-0' }
  const { uid } = c.get(PERSISTENTVOLUMECLAIMS, claim.name).metadata
  const setFinalizers = (finalizers: string[]) =>
    c.runTask(c.client.patch(PERSISTENTVOLUMECLAIMS, claim, 'merge', { metadata: { finalizers } }))
  setFinalizers(['example.com/hold'])
  c.runTask(c.client.delete(PERSISTENTVOLUMECLAIMS, claim))
  c.runTask(c.client.delete(PODS, { namespace: 'default', name: 's-0' }))
  c.advance(seconds(5))
  expect(c.events('s')).toContain(
    'Warning FailedCreate Create Pod s-0 in StatefulSet s failed error: pvc data-s-0 is being deleted',
  )
  setFinalizers([])
  c.until(() => c.list(PODS).length === 2)
  expect(c.get(PERSISTENTVOLUMECLAIMS, claim.name).metadata.uid).not.toBe(uid)
})

it("restores a pod's name label, and creates the claims that an adopted pod can't mount", () => {
  const c = controllerFixture(controllers)
  create(c, {})
  const label = 'statefulset.kubernetes.io/pod-name'
  const patch = { metadata: { labels: { [label]: null } } }
  c.runTask(c.client.patch(PODS, { namespace: 'default', name: 's-1' }, 'merge', patch))
  c.advance(seconds(1))
  expect(c.get(PODS, 's-1').metadata.labels?.[label]).toBe('s-1')

  const { spec } = c.get(STATEFULSETS, 's')
  const options = { propagationPolicy: 'Orphan' } as const
  c.runTask(c.client.delete(STATEFULSETS, { namespace: 'default', name: 's' }, options))
  c.until(() => c.list(STATEFULSETS).length === 0)
  const [data] = spec.volumeClaimTemplates ?? []
  const volumeClaimTemplates = [data, { ...data, metadata: { name: 'logs' } }]
  c.create(STATEFULSETS, 's', { ...spec, volumeClaimTemplates })
  c.advance(seconds(5))
  expect(names(c)).toContain('logs-s-0')
  expect(c.events('s')).toContainEqual(
    expect.stringMatching(/^Warning FailedUpdate Update Pod s-0 .* pod updates may not change/),
  )
})

it('creates and updates pods in order, and keeps their names and PVCs (CM4)', () => {
  const c = controllerFixture(controllers)
  c.create(STATEFULSETS, 's', {
    ...webSpec(3, 'a:1'),
    serviceName: 's',
    volumeClaimTemplates: [
      {
        metadata: { name: 'data' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      },
    ],
  })
  const podNames = () => c.list(PODS).map(({ metadata }) => metadata.name)
  let maxNotRunning = 0
  c.until(() => {
    const pods = c.list(PODS)
    maxNotRunning = Math.max(
      maxNotRunning,
      pods.filter((pod) => pod.status.phase !== 'Running').length,
    )
    return pods.length === 3 && c.get(STATEFULSETS, 's').status.readyReplicas === 3
  })
  expect(maxNotRunning).toBeLessThanOrEqual(1)
  expect(podNames()).toEqual(['s-0', 's-1', 's-2'])
  expect(names(c)).toEqual(['data-s-0', 'data-s-1', 'data-s-2'])
  c.patch(STATEFULSETS, 's', {
    template: { spec: { containers: [{ name: 'c', image: 'a:2' }] } },
    updateStrategy: { rollingUpdate: { partition: 1 } },
  })
  c.advance(seconds(20))
  const images = c
    .list(PODS)
    .map(({ metadata, spec }) => [metadata.name, spec.containers[0]?.image])
  expect(images.sort()).toEqual([
    ['s-0', 'a:1'],
    ['s-1', 'a:2'],
    ['s-2', 'a:2'],
  ])
  expect(c.list(CONTROLLERREVISIONS)).toHaveLength(2)
  c.patch(STATEFULSETS, 's', { replicas: 1 })
  c.advance(seconds(10))
  expect(podNames()).toEqual(['s-0'])
  expect(c.list(PERSISTENTVOLUMECLAIMS)).toHaveLength(3)
})
