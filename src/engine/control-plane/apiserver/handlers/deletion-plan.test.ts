import { describe, expect, it } from 'vitest'
import type { DeleteOptions } from '../../../api/generated/meta-v1'
import type { KubeObject } from '../../../api/object'
import { seconds } from '../../../sim/time'
import { type DeletionPlan, planDeletion } from './deletion-plan'

const now = seconds(1_767_225_600)
const timestamp = (second: number) => `2026-01-01T00:00:${String(second).padStart(2, '0')}Z`

function plan(
  resource: string,
  metadata: object,
  options: DeleteOptions = {},
  rest: object = {},
): DeletionPlan {
  const current = { metadata: { name: 'a', uid: 'u', resourceVersion: '7', ...metadata }, ...rest }
  const [name = '', group = ''] = resource.split('.')
  return planDeletion({
    current: current as unknown as KubeObject,
    options,
    resource: { group, name },
    now,
  })
}

const summarize = (result: DeletionPlan) =>
  result.type === 'mark' ? { ...result.object.metadata, removes: result.removes } : result.type

const bound = { spec: { nodeName: 'n', terminationGracePeriodSeconds: 30 } }

describe('A9 planDeletion', () => {
  it.each<[string, DeletionPlan, unknown]>([
    ['an object without finalizers is removed immediately', plan('configmaps', {}), 'remove'],
    [
      'an object with a finalizer is only marked',
      plan('configmaps', { finalizers: ['x/y'], generation: 3 }),
      {
        deletionTimestamp: timestamp(0),
        deletionGracePeriodSeconds: 0,
        generation: 4,
        finalizers: ['x/y'],
        removes: false,
      },
    ],
    [
      'a second delete changes nothing',
      plan('configmaps', {
        finalizers: ['x/y'],
        deletionTimestamp: timestamp(0),
        deletionGracePeriodSeconds: 0,
      }),
      'pending',
    ],
    [
      'Foreground adds the foregroundDeletion finalizer',
      plan('deployments.apps', { generation: 1 }, { propagationPolicy: 'Foreground' }),
      { finalizers: ['foregroundDeletion'], generation: 2, removes: false },
    ],
    [
      'Orphan adds the orphan finalizer',
      plan('deployments.apps', {}, { propagationPolicy: 'Orphan' }),
      { finalizers: ['orphan'], removes: false },
    ],
    ['a Job orphans its pods by default', plan('jobs.batch', {}), { finalizers: ['orphan'] }],
    [
      'Background removes a Job immediately',
      plan('jobs.batch', {}, { propagationPolicy: 'Background' }),
      'remove',
    ],
    [
      'a propagation policy replaces the finalizer of an earlier policy',
      plan('deployments.apps', { finalizers: ['orphan'] }, { propagationPolicy: 'Foreground' }),
      { finalizers: ['foregroundDeletion'], removes: false },
    ],
    [
      'an object is removed in one write if the policy drops its last finalizer',
      plan('deployments.apps', { finalizers: ['orphan'] }, { propagationPolicy: 'Background' }),
      'remove',
    ],
    [
      'a bound pod gets its terminationGracePeriodSeconds',
      plan('pods', { generation: 1 }, {}, bound),
      {
        deletionTimestamp: timestamp(30),
        deletionGracePeriodSeconds: 30,
        generation: 2,
        removes: false,
      },
    ],
    [
      'the grace period of the request overrides that of the pod',
      plan('pods', {}, { gracePeriodSeconds: 5 }, bound),
      { deletionTimestamp: timestamp(5), deletionGracePeriodSeconds: 5 },
    ],
    [
      'an unscheduled pod has no grace period',
      plan('pods', {}, {}, { spec: { terminationGracePeriodSeconds: 30 } }),
      { deletionTimestamp: timestamp(0), deletionGracePeriodSeconds: 0, removes: true },
    ],
    [
      'a terminated pod has no grace period',
      plan('pods', {}, {}, { ...bound, status: { phase: 'Succeeded' } }),
      { deletionGracePeriodSeconds: 0, removes: true },
    ],
    [
      'a shortened grace period counts from the first delete',
      plan(
        'pods',
        { deletionTimestamp: timestamp(30), deletionGracePeriodSeconds: 30 },
        { gracePeriodSeconds: 10 },
        bound,
      ),
      { deletionTimestamp: timestamp(10), deletionGracePeriodSeconds: 10 },
    ],
    [
      'a grace period is never extended',
      plan(
        'pods',
        { deletionTimestamp: timestamp(30), deletionGracePeriodSeconds: 30 },
        { gracePeriodSeconds: 31 },
        bound,
      ),
      'pending',
    ],
    [
      'a pod marked with a zero grace period is removed by the next delete',
      plan('pods', { deletionTimestamp: timestamp(0), deletionGracePeriodSeconds: 0 }, {}, bound),
      'remove',
    ],
    [
      'a namespace with spec.finalizers is only marked',
      plan('namespaces', {}, {}, { spec: { finalizers: ['kubernetes'] } }),
      { deletionTimestamp: timestamp(0), removes: false },
    ],
    [
      'a failed uid precondition is rejected',
      plan('configmaps', {}, { preconditions: { uid: 'x' } }),
      'refuse',
    ],
    [
      'a failed resourceVersion precondition is rejected',
      plan('configmaps', {}, { preconditions: { resourceVersion: '6' } }),
      'refuse',
    ],
  ])('%s', (_, result, expected) => {
    if (typeof expected === 'string') expect(result.type).toBe(expected)
    else expect(summarize(result)).toMatchObject(expected as object)
  })
})
