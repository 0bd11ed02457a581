import { expect, it } from 'vitest'
import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { StorageObjects } from '#engine/explain/storage/storage-objects'
import { chainsOf, deletionsOf } from './claim-model'

const containers = [{ name: 'main', volumeMounts: [{ name: 'data', mountPath: '/data' }] }]
const set = {
  kind: 'StatefulSet',
  apiVersion: 'apps/v1',
  metadata: { name: 'db' },
  spec: {
    replicas: 2,
    template: { spec: { containers } },
    volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' },
  },
} as unknown as StatefulSet
const pod = {
  metadata: { name: 'db-0' },
  spec: {
    containers,
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }],
  },
} as unknown as Pod
const claims = ['data-db-0', 'data-db-3'].map((name) => {
  return { kind: 'PersistentVolumeClaim', metadata: { name }, spec: { volumeName: `for-${name}` } }
}) as PersistentVolumeClaim[]
const volumes = claims.map(({ metadata: { name } }, at) => ({
  kind: 'PersistentVolume',
  metadata: { name: `for-${name}` },
  spec: {
    claimRef: { namespace: 'shop', name },
    csi: {},
    persistentVolumeReclaimPolicy: at === 0 ? 'Delete' : 'Retain',
  },
})) as unknown as PersistentVolume[]
const storage = {
  claim: (key) => claims.find(({ metadata }) => key === `shop/${metadata.name}`),
  volume: (name) => volumes.find(({ metadata }) => metadata.name === name),
} as StorageObjects

const chains = (object: KubeObject) =>
  chainsOf({ object, ownPods: [pod], pods: [pod], namespace: 'shop', claims, sets: [set], storage })

it('has a chain for each replica, and for a claim that a scale-down has left', () => {
  expect(
    chains(set).map(({ pods, paths, claimName, volume }) => [
      pods.length,
      `${paths}`,
      claimName,
      volume,
    ]),
  ).toEqual([
    [1, '/data', 'data-db-0', volumes[0]],
    [0, '/data', 'data-db-1', undefined],
    [0, '/data', 'data-db-3', volumes[1]],
  ])
})

it('finds the same chain from the claim and from the volume', () => {
  expect(chains(claims[0]!)).toEqual(chains(set).slice(0, 1))
  expect(chains(volumes[0]!)).toEqual(chains(set).slice(0, 1))
})

it("says nothing about the deletion of a claim that doesn't exist", () => {
  expect(deletionsOf([{ pods: [pod], paths: [], claimName: 'missing' }])).toEqual([])
})

it('says what each deletion takes along, and names the claims that differ', () => {
  expect(deletionsOf(chains(set)).map(({ subject, effect }) => `${subject} ${effect}`)).toEqual([
    'the pod keeps the claim',
    'the StatefulSet deletes its claims; scaling down keeps the surplus ones',
    'the claim deletes the volume and its files, once no pod uses it (data-db-0)',
    'the claim keeps the volume and its files (data-db-3)',
  ])
})
