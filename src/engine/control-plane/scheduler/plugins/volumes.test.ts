import { expect, it } from 'vitest'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import type { SchedulerListers } from '../listers'
import { cacheOf, decide, fakeLister, formatRejections, nodeOf, podOf } from '../testing/fixtures'

const zone = 'topology.kubernetes.io/zone'
const nodes = [nodeOf('a', { labels: { [zone]: '1' } }), nodeOf('b', { labels: { [zone]: '2' } })]
const completed = { 'pv.kubernetes.io/bind-completed': 'yes' }

const podWith = (name: string, claimName: string): Pod =>
  podOf(name, { spec: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }] } })

function claimOf(spec: object, annotations = {}): PersistentVolumeClaim {
  return {
    metadata: { name: 'c', namespace: 'default', annotations },
    spec: { resources: { requests: { storage: '2Gi' } }, storageClassName: 's', ...spec },
    status: {},
  }
}

const volumeOf = (name: string, labels = {}): PersistentVolume => ({
  metadata: { name, labels },
  spec: { csi: { driver: 'a.io', volumeHandle: name } },
  status: {},
})

function classWith(fields: object = {}): Partial<SchedulerListers> {
  const s = {
    metadata: { name: 's' },
    provisioner: 'a.io',
    volumeBindingMode: 'WaitForFirstConsumer',
  }
  return { storageClasses: fakeLister({ s: { ...s, ...fields } }) }
}

/** Filters a pod with the claim `c`. `others` run on node `a`. */
function rejections(claim: PersistentVolumeClaim, listers: object, others: Pod[] = []): object {
  const claims = fakeLister({
    'default/c': claim,
    'default/d': claimOf({ volumeName: 'other' }, completed),
  })
  const volumes = fakeLister({ pv: volumeOf('pv'), other: volumeOf('other') })
  const cache = cacheOf({ nodes, pods: { a: others }, listers: { claims, volumes, ...listers } })
  return formatRejections(decide(podWith('p', 'c'), cache).rejected)
}

const bound = claimOf({ volumeName: 'pv' }, completed)
const noVolume = "VolumeBinding: node(s) didn't find available persistent volumes to bind !"

it('VolumeBinding provisions only in allowed topologies, and on an already selected node', () => {
  const allowedTopologies = [{ matchLabelExpressions: [{ key: zone, values: ['1'] }] }]
  const selected = claimOf({}, { 'volume.kubernetes.io/selected-node': 'b' })
  expect(rejections(claimOf({}), classWith())).toEqual({})
  expect(rejections(claimOf({}), classWith({ allowedTopologies }))).toEqual({ b: noVolume })
  expect(rejections(selected, classWith())).toEqual({ a: noVolume })
})

it('VolumeBinding respects the capacities that a driver publishes', () => {
  const capacityIn = (value: string, capacity: string) => ({
    nodeTopology: { matchLabels: { [zone]: value } },
    capacity,
  })
  const listers = {
    ...classWith(),
    csiDrivers: fakeLister({ 'a.io': { spec: { storageCapacity: true } } }),
    storageCapacities: fakeLister({ a: capacityIn('1', '1Gi'), b: capacityIn('2', '2Gi') }),
  }
  expect(rejections(claimOf({}), listers)).toEqual({
    a: 'VolumeBinding: node(s) did not have enough free storage !',
  })
})

it('VolumeZone matches a beta label with several zones against the GA label', () => {
  const pv = volumeOf('pv', { 'failure-domain.beta.kubernetes.io/zone': '2__3' })
  expect(rejections(bound, { volumes: fakeLister({ pv }) })).toEqual({
    a: 'VolumeZone: node(s) had no available volume zone !',
  })
})

it('VolumeRestrictions keeps a ReadWriteOncePod claim from a second pod on any node', () => {
  const claim = claimOf({ volumeName: 'pv', accessModes: ['ReadWriteOncePod'] }, completed)
  const inUse = expect.stringMatching(/^VolumeRestrictions: .*already in-use by another pod$/)
  expect(rejections(claim, {})).toEqual({})
  expect(rejections(claim, {}, [podWith('q', 'c')])).toEqual({ a: inUse, b: inUse })
})

it('NodeVolumeLimits counts a shared volume once, and volumes that are still attached', () => {
  const csiNodes = fakeLister({
    a: { spec: { drivers: [{ name: 'a.io', allocatable: { count: 1 } }] } },
  })
  const volumeAttachments = fakeLister({
    x: { spec: { source: { persistentVolumeName: 'other' } } },
  })
  const full = { a: 'NodeVolumeLimits: node(s) exceed max volume count' }
  expect(rejections(bound, { csiNodes }, [podWith('q', 'c')])).toEqual({})
  expect(rejections(bound, { csiNodes }, [podWith('q', 'd')])).toEqual(full)
  expect(rejections(bound, { csiNodes, volumeAttachments })).toEqual(full)
})
