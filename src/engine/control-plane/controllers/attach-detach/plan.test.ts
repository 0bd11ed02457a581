import { expect, it } from 'vitest'
import type { Node, Pod } from '../../../api/generated/core-v1'
import { managedAttachAnnotation } from '../../../api/storage/attachments'
import { minutes } from '../../../sim/time'
import { type AttachView, multiAttachDetail, needsVolumes, planAttachment } from './plan'
import { newVolumeState, type VolumeState } from './volume-states'

const disk = { name: 'pv', driver: 'a.io', volumeHandle: 'h', allowsMultiAttach: false }
const podIn = (namespace: string) => ({ metadata: { namespace, name: 'p' }, status: {} }) as Pod
const stateOf = (fields: Partial<VolumeState>) => ({ ...newVolumeState(disk, 'n'), ...fields })

function nodeOf(ready: string, taint = 'other'): Node {
  return {
    metadata: { name: 'n', annotations: { [managedAttachAnnotation]: 'true' } },
    spec: { taints: [{ key: taint, effect: 'NoExecute' }] },
    status: { conditions: [{ type: 'Ready', status: ready }] },
  }
}

const wanted = { pods: new Map([['p', podIn('a')]]) }
const mounted = { attachment: 'attached', isInUse: true, detachRequestedAt: 0 } as const
const elsewhere = (fields: Partial<VolumeState>) => ({ others: [stateOf(fields)] })
const dead = nodeOf('Unknown')
const failure = { operation: 'attach', delay: 1, retryAt: minutes(7) } as const

it.each<[string, Partial<VolumeState>, Partial<AttachView>, string]>([
  ['a pod needs the volume', wanted, {}, 'attach'],
  [
    'it is attached elsewhere (CM16)',
    wanted,
    elsewhere({ attachment: 'attached' }),
    'reportMultiAttach',
  ],
  [
    'it may be attached elsewhere (CM16)',
    wanted,
    elsewhere({ attachment: 'uncertain' }),
    'reportMultiAttach',
  ],
  ['it is being detached elsewhere', wanted, elsewhere({ running: 'detach' }), 'none'],
  [
    'several nodes may have it',
    { ...wanted, volume: { ...disk, allowsMultiAttach: true } },
    elsewhere({ attachment: 'attached' }),
    'attach',
  ],
  ['the last attach has just failed', { ...wanted, failure }, {}, 'backOff'],
  ['the pod left after a failed attach', { attachment: 'uncertain', failure }, {}, 'unmounted'],
  ['a ready node keeps it mounted', mounted, {}, 'waitForUnmount'],
  [
    'the node is dead, before the timeout',
    mounted,
    { node: dead, now: minutes(5) },
    'waitForUnmount',
  ],
  ['the node is dead, after the timeout', mounted, { node: dead }, 'timeout'],
  ['the Node is deleted, after the timeout', mounted, { node: undefined }, 'timeout'],
  [
    'forced detaching is disabled',
    mounted,
    { node: dead, isForceDetachDisabled: true },
    'waitForUnmount',
  ],
  ['a dead node still has the pod', { ...mounted, ...wanted }, { node: dead }, 'none'],
  [
    'the node is out of service',
    mounted,
    { node: nodeOf('Unknown', 'node.kubernetes.io/out-of-service'), now: 0 },
    'outOfService',
  ],
])('planAttachment: %s', (_, state, view, expected) => {
  const defaults = {
    others: [],
    node: nodeOf('True'),
    now: minutes(6),
    isForceDetachDisabled: false,
  }
  const plan = planAttachment(stateOf(state), { ...defaults, ...view })
  expect(plan.type === 'detach' ? plan.reason : plan.type).toBe(expected)
})

it('keeps the volumes of a deleted pod while its status has a running container', () => {
  const deleted = (state: object) =>
    ({ metadata: { deletionTimestamp: 'x' }, status: { containerStatuses: [{ state }] } }) as never
  expect(needsVolumes(deleted({ running: {} }))).toBe(true)
  expect(needsVolumes(deleted({ waiting: {} }))).toBe(false)
})

it('does not name the pods of other namespaces in a Multi-Attach error', () => {
  expect(multiAttachDetail(podIn('a'), [podIn('a'), podIn('b')])).toBe(
    'Volume is already used by pod(s) p and 1 pod(s) in different namespaces',
  )
})
