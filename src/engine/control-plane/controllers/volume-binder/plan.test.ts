import { describe, expect, it } from 'vitest'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import type { StorageClass } from '../../../api/generated/storage-v1'
import { type ClaimView, planClaim } from './plan-claim'
import { planVolume } from './plan-volume'
import { findDeleter } from './volume-plugins'

const accessModes = ['ReadWriteOnce']
const claimRef = { namespace: 'default', name: 'c' }
const completed = { 'pv.kubernetes.io/bind-completed': 'yes' }

function claimOf(spec: object = {}, annotations = {}): PersistentVolumeClaim {
  return {
    metadata: { ...claimRef, uid: 'u', annotations },
    spec: { accessModes, resources: { requests: { storage: '2Gi' } }, ...spec },
    status: { phase: 'Pending' },
  }
}

function volumeOf(name: string, spec: object = {}, metadata = {}): PersistentVolume {
  return {
    metadata: { name, ...metadata },
    spec: { accessModes, capacity: { storage: `${/\d+/.exec(name) ?? 5}Gi` }, ...spec },
    status: { phase: 'Available' },
  }
}

const classes: StorageClass[] = [
  { metadata: { name: 'late' }, provisioner: 'a.io', volumeBindingMode: 'WaitForFirstConsumer' },
  { metadata: { name: 'ebs' }, provisioner: 'kubernetes.io/aws-ebs' },
  { metadata: { name: 'manual' }, provisioner: 'kubernetes.io/no-provisioner' },
]

function describePlan(
  claim: PersistentVolumeClaim,
  volumes: PersistentVolume[],
  view: Partial<ClaimView> = {},
): string {
  const plan = planClaim(claim, {
    volume: volumes.find(({ metadata }) => metadata.name === claim.spec.volumeName),
    candidates: () => volumes,
    classes: () => classes,
    pods: () => [],
    ...view,
  })
  if (plan.type === 'bind') return `bind ${plan.volume.metadata.name}`
  if (plan.type === 'setDefaultClass') return `class ${plan.name}`
  if (plan.type === 'provision') return `provision ${plan.provisioner}`
  return `${plan.type} ${plan.event?.reason}: ${plan.event?.message}`
}

describe('planClaim', () => {
  const late = { storageClassName: 'late' }
  const shared = { accessModes: ['ReadWriteOnce', 'ReadWriteMany'] }
  it.each<[string, PersistentVolumeClaim, PersistentVolume[], string]>([
    ['the smallest that fits', claimOf(), ['v9', 'v1', 'v3'].map((n) => volumeOf(n)), 'bind v3'],
    ['the fewest access modes', claimOf(), [volumeOf('v3', shared), volumeOf('v9')], 'bind v9'],
    [
      'a reserved one of any class',
      claimOf(),
      [volumeOf('v3'), volumeOf('v9', { ...late, claimRef })],
      'bind v9',
    ],
    [
      'the selector',
      claimOf({ selector: { matchLabels: { a: 'b' } } }),
      [volumeOf('v3'), volumeOf('v9', {}, { labels: { a: 'b' } })],
      'bind v9',
    ],
    [
      'no volume of an earlier claim (CM15), of another mode, or being deleted',
      claimOf(),
      [
        volumeOf('a', { claimRef: { ...claimRef, uid: 'old' } }),
        volumeOf('b', { volumeMode: 'Block' }),
        volumeOf('c', {}, { deletionTimestamp: 'x' }),
      ],
      'wait FailedBinding: no persistent volumes available',
    ],
    ['a delayed claim', claimOf(late), [volumeOf('v', late)], 'wait WaitForFirstConsumer'],
    [
      'a selected node',
      claimOf(late, { 'volume.kubernetes.io/selected-node': 'n' }),
      [],
      'provision a.io',
    ],
    [
      'a migrated provisioner',
      claimOf({ storageClassName: 'ebs' }),
      [],
      'provision ebs.csi.aws.com',
    ],
    [
      'no provisioner',
      claimOf({ storageClassName: 'manual' }),
      [],
      'no volume plugin matched name',
    ],
    [
      'a missing class',
      claimOf({ storageClassName: 'x' }),
      [],
      'storageclass.storage.k8s.io "x" not found',
    ],
    [
      'a named volume',
      claimOf({ volumeName: 'v1' }),
      [volumeOf('v1')],
      'requested PV is too small',
    ],
    [
      'a named volume of another claim',
      claimOf({ volumeName: 'v' }),
      [volumeOf('v', { claimRef: { name: 'other' } })],
      'volume "v" already bound to a different claim.',
    ],
    ['a lost volume', claimOf({ volumeName: 'v' }, completed), [], 'markLost ClaimLost'],
    [
      'a volume that refers to another claim',
      claimOf({ volumeName: 'v' }, completed),
      [volumeOf('v', { claimRef: { ...claimRef, uid: 'other' } })],
      'markLost ClaimMisbound',
    ],
  ])('%s', (_, claim, volumes, expected) => {
    expect(describePlan(claim, volumes)).toContain(expected)
  })

  it('names the pods that a delayed claim waits for', () => {
    const pod = { metadata: { name: 'p' }, spec: {}, status: {} } as Pod
    expect(describePlan(claimOf(late), [], { pods: () => [pod] })).toBe(
      'wait WaitForPodScheduled: waiting for pod p to be scheduled',
    )
  })

  it('gives a later default class only to a claim without the field', () => {
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' }
    const view = { classes: () => [{ metadata: { name: 'd', annotations }, provisioner: 'a.io' }] }
    expect(describePlan(claimOf(), [], view)).toBe('class d')
    expect(describePlan(claimOf({ storageClassName: '' }), [], view)).toContain('FailedBinding')
  })
})

it('planVolume releases or unbinds a volume whose claim no longer needs it', () => {
  const spec = { claimRef: { ...claimRef, uid: 'u' }, persistentVolumeReclaimPolicy: 'Delete' }
  const bound = volumeOf('v', spec)
  const provisioned = volumeOf('v', spec, {
    annotations: { 'pv.kubernetes.io/provisioned-by': 'a.io' },
  })
  const elsewhere = claimOf({ volumeName: 'other' })
  expect(planVolume(volumeOf('v', { claimRef }), undefined)).toBe('markAvailable')
  expect(planVolume(bound, claimOf())).toBe('syncClaim')
  expect(planVolume(bound, claimOf({ volumeName: 'v' }))).toBe('markBound')
  expect(planVolume(bound, undefined)).toBe('release')
  expect(planVolume(bound, elsewhere)).toBe('unbind')
  expect(planVolume(provisioned, elsewhere)).toBe('release')
})

it.each<[object, unknown]>([
  [{ csi: { driver: 'a.io' } }, 'external'],
  [{ hostPath: { path: '/tmp/a' } }, 'in-tree'],
  [
    { hostPath: { path: '/a' } },
    { error: 'host_path deleter only supports /tmp/.+ but received provided /a' },
  ],
  [
    { nfs: {} },
    {
      error:
        'error getting deleter volume plugin for volume "v": no deletable volume plugin matched',
    },
  ],
])('findDeleter for %j', (source, expected) => {
  expect(findDeleter(volumeOf('v', source))).toEqual(expected)
})
