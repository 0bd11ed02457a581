import { describe, expect, it } from 'vitest'
import type { Pod } from '../../../api/generated/core-v1'
import { parseTime } from '../../../api/machinery/time'
import { podsToDelete } from '../pod-ranking'
import { nextAvailability } from '../pod-state'
import { planReplicas, replicaSetStatus } from './plan'

const wall = parseTime('2026-01-01T01:00:00Z') as number
const now = '2026-01-01T01:00:00Z'

interface PodOptions {
  readonly name: string
  readonly node?: string
  readonly phase?: string
  readonly ready?: string
  readonly created?: string
  readonly cost?: string
  readonly restarts?: number
}

function pod(options: PodOptions): Pod {
  const { name, node, phase = 'Running', ready, created = '2026-01-01T00:00:00Z' } = options
  const annotations = options.cost && { 'controller.kubernetes.io/pod-deletion-cost': options.cost }
  const restarts = {
    name: 'c',
    ready: true,
    image: '',
    imageID: '',
    restartCount: options.restarts ?? 0,
  }
  return {
    metadata: {
      name,
      uid: name,
      creationTimestamp: created,
      labels: { app: 'web' },
      ...(annotations && { annotations }),
    },
    spec: { containers: [], nodeName: node },
    status: {
      phase,
      conditions: ready ? [{ type: 'Ready', status: 'True', lastTransitionTime: ready }] : [],
      containerStatuses: [restarts],
    },
  }
}

describe('planReplicas (CM2)', () => {
  it.each([
    [0, 3, { type: 'create', count: 3 }],
    [0, 900, { type: 'create', count: 500 }],
    [5, 2, { type: 'delete', count: 3 }],
    [900, 0, { type: 'delete', count: 500 }],
    [2, 2, { type: 'keep' }],
  ])('%i active, %i desired', (active, desired, plan) => {
    expect(planReplicas(active, desired)).toEqual(plan)
  })
})

describe('podsToDelete', () => {
  const since = '2026-01-01T00:30:00Z'
  const late = '2026-01-01T00:59:59Z'
  it.each<[string, PodOptions, PodOptions]>([
    ['unscheduled before scheduled', { name: 'a' }, { name: 'b', node: 'n', phase: 'Pending' }],
    [
      'pending before running',
      { name: 'a', node: 'n', phase: 'Pending' },
      { name: 'b', node: 'n' },
    ],
    ['not ready before ready', { name: 'a', node: 'n' }, { name: 'b', node: 'n', ready: since }],
    [
      'lower deletion cost first',
      { name: 'a', node: 'n', ready: since, cost: '-5' },
      { name: 'b', node: 'n', ready: late },
    ],
    [
      'more recently ready first',
      { name: 'b', node: 'n', ready: late },
      { name: 'a', node: 'n', ready: since },
    ],
    [
      'more restarts first',
      { name: 'b', node: 'n', ready: since, restarts: 3 },
      { name: 'a', node: 'n', ready: since },
    ],
    [
      'newer by an order of magnitude first',
      { name: 'b', node: 'n', created: late },
      { name: 'a', node: 'n' },
    ],
    [
      'by uid if the ages have the same order of magnitude',
      { name: 'a', node: 'n', created: '2026-01-01T00:00:01Z' },
      { name: 'b', node: 'n', created: '2026-01-01T00:00:09Z' },
    ],
  ])('%s', (_, first, second) => {
    const pods = [pod(second), pod(first)]
    expect(podsToDelete(pods, [], 1, wall).map((p) => p.metadata.name)).toEqual([first.name])
  })

  it('prefers pods on crowded nodes, counting the pods of sibling ReplicaSets', () => {
    const [a, b] = [
      pod({ name: 'a', node: 'x', ready: since }),
      pod({ name: 'b', node: 'y', ready: since }),
    ]
    const sibling = pod({ name: 'c', node: 'y', ready: since })
    expect(podsToDelete([a, b], [a, b, sibling], 1, wall)).toEqual([b])
  })
})

describe('replicaSetStatus (CM1)', () => {
  const spec = { replicas: 3, minReadySeconds: 10, templateLabels: { app: 'web' }, generation: 2 }
  const pods = [
    pod({ name: 'a', ready: '2026-01-01T00:00:00Z' }),
    pod({ name: 'b', ready: '2026-01-01T00:59:55Z' }),
    pod({ name: 'c' }),
  ]

  it('counts pods, and omits zero counts', () => {
    const observed = { active: pods, terminating: 0, failure: undefined, wall, now }
    expect(replicaSetStatus(spec, undefined, observed)).toEqual({
      replicas: 3,
      fullyLabeledReplicas: 3,
      readyReplicas: 2,
      availableReplicas: 1,
      terminatingReplicas: 0,
      observedGeneration: 2,
    })
    expect(nextAvailability(pods, 10, wall)).toBe(5_000_000)
  })

  it('keeps the first ReplicaFailure condition until a sync succeeds', () => {
    const error = { code: 403, reason: 'Forbidden', message: 'exceeded quota: q' }
    const observed = { active: [], terminating: 0, failure: error, wall, now }
    const failed = replicaSetStatus(spec, undefined, observed)
    expect(failed.conditions).toEqual([
      {
        type: 'ReplicaFailure',
        status: 'True',
        lastTransitionTime: now,
        reason: 'FailedCreate',
        message: 'exceeded quota: q',
      },
    ])
    const failedAgain = { ...observed, failure: { ...error, message: 'another' } }
    expect(replicaSetStatus(spec, failed, failedAgain).conditions).toEqual(failed.conditions)
    const succeeded = { ...observed, failure: undefined }
    expect(replicaSetStatus(spec, failed, succeeded).conditions).toBeUndefined()
  })
})
