import { beforeAll, expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { type Scenario, scenario } from '../../../../testing/scenario/scenario'
import { NODES, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { claimProtectionController } from '../storage-protection/controller'
import { setUpVolumeBinder } from './controller'

let c: Scenario
beforeAll(() => {
  c = scenario({ masters: 1, workers: 2 })
  c.boot()
})

function createVolume(name: string, spec: string): void {
  c.apply(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: ${name}}, spec: {
    capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/${name}}, ${spec}}}`)
}

function createClaim(name: string, className: string): void {
  c.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {
    storageClassName: ${className}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
}

/** Creates a pod that runs a script in its claim's volume. */
function createPod(name: string, claim: string, script: string): void {
  c.apply(`{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {restartPolicy: Never,
    containers: [{name: c, image: busybox, command: [sh, -c, '${script}'], workingDir: /v,
      volumeMounts: [{name: v, mountPath: /v}]}],
    volumes: [{name: v, persistentVolumeClaim: {claimName: ${claim}}}]}}`)
}

const onNode = (node: string) =>
  `nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
    {key: kubernetes.io/hostname, operator: In, values: [${node}]}]}]}}`
const claimOf = (name: string) => c.view(PERSISTENTVOLUMECLAIMS).get(`default/${name}`)
const podOf = (name: string) => c.view(PODS).get(`default/${name}`)
const untilSucceeded = (name: string) =>
  c.until(`${name} succeeds`, () => podOf(name)?.status.phase === 'Succeeded')

it('lets the scheduler give each pod a volume of its own, on the node of that volume', () => {
  c.apply(`{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local},
    provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}`)
  for (const node of ['worker-1', 'worker-2'])
    createVolume(node, `storageClassName: local, ${onNode(node)}`)
  for (const name of ['x', 'y', 'z']) createClaim(name, 'local')
  for (const name of ['x', 'y', 'z']) createPod(name, name, 'true')
  for (const name of ['x', 'y']) {
    untilSucceeded(name)
    expect(claimOf(name)?.spec.volumeName).toBe(podOf(name)?.spec.nodeName)
  }
  expect(podOf('z')?.status.conditions?.[0]?.message).toContain(
    "2 node(s) didn't find available persistent volumes to bind",
  )
  createVolume('late', 'storageClassName: local')
  untilSucceeded('z')
})

it('empties a volume with the policy Recycle, and binds it again', () => {
  createVolume(
    'reused',
    `storageClassName: reused, persistentVolumeReclaimPolicy: Recycle, ${onNode('worker-1')}`,
  )
  // The recycler pod has no node affinity, so it might empty the directory of another node.
  c.patch(NODES, 'worker-2', { spec: { unschedulable: true } })
  createClaim('first', 'reused')
  createPod('writer', 'first', 'touch file')
  untilSucceeded('writer')
  c.delete(PODS, 'default/writer')
  c.delete(PERSISTENTVOLUMECLAIMS, 'default/first')
  createClaim('second', 'reused')
  createPod('reader', 'second', 'test ! -e file')
  untilSucceeded('reader')
  expect(podOf('recycler-for-reused')).toBeUndefined()
})

it('binds a volume to only one of two waiting claims, and releases it with that claim (CM15)', () => {
  const c = controllerFixture([setUpVolumeBinder, claimProtectionController])
  const spec = { storageClassName: 'one', accessModes: ['ReadWriteOnce'] }
  const size = { storage: '1Gi' }
  for (const name of ['a', 'b'])
    c.create(PERSISTENTVOLUMECLAIMS, name, { ...spec, resources: { requests: size } })
  c.create(PERSISTENTVOLUMES, 'one', { ...spec, capacity: size, hostPath: { path: '/srv/one' } })
  const status = () => c.get(PERSISTENTVOLUMES, 'one').status
  c.until(() => c.get(PERSISTENTVOLUMECLAIMS, 'a').status?.phase === 'Bound', seconds(16))
  const boundAt = status()?.lastPhaseTransitionTime
  c.advance(seconds(2))
  c.delete(PERSISTENTVOLUMECLAIMS, 'a')
  c.advance(seconds(20))
  expect(status()?.phase).toBe('Released')
  expect(status()?.lastPhaseTransitionTime).not.toBe(boundAt)
  expect(c.get(PERSISTENTVOLUMECLAIMS, 'b').status?.phase).toBe('Pending')
})
