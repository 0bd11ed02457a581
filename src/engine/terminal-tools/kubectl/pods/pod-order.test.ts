import { expect, it } from 'vitest'
import type { Pod } from '../../../api/generated/core-v1'
import { podOrders } from './pod-order'

interface PodState {
  readonly phase?: string
  readonly readyAt?: number
  readonly deletedAt?: number
  readonly restarts?: number
  readonly sidecarRestarts?: number
}

const time = (minute?: number) => minute && `2026-01-01T00:0${minute}:00Z`

function pod(name: string, state: PodState): Pod {
  const { phase = 'Running', readyAt, deletedAt, restarts = 0, sidecarRestarts = 0 } = state
  return {
    metadata: { name, deletionTimestamp: time(deletedAt) },
    spec: { nodeName: 'worker-1', initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] },
    status: {
      phase,
      conditions: readyAt && [{ type: 'Ready', status: 'True', lastTransitionTime: time(readyAt) }],
      containerStatuses: [{ name: 'app', restartCount: restarts }],
      initContainerStatuses: [{ name: 'proxy', restartCount: sidecarRestarts }],
    },
  } as unknown as Pod
}

it.each<[PodState, PodState, { attach: string; logs: string }]>([
  [{ readyAt: 2 }, { readyAt: 1 }, { attach: 'b', logs: 'b' }],
  [{ readyAt: 1, deletedAt: 3 }, { readyAt: 2 }, { attach: 'b', logs: 'a' }],
  [{}, { readyAt: 1, deletedAt: 3 }, { attach: 'b', logs: 'b' }],
  [{ deletedAt: 3 }, { deletedAt: 4 }, { attach: 'b', logs: 'a' }],
  [{ phase: 'Failed' }, { readyAt: 1 }, { attach: 'b', logs: 'b' }],
  [{ phase: 'Pending' }, { phase: 'Succeeded' }, { attach: 'a', logs: 'b' }],
  [{ restarts: 1 }, { sidecarRestarts: 2 }, { attach: 'b', logs: 'a' }],
  [{ sidecarRestarts: 1 }, {}, { attach: 'b', logs: 'a' }],
])('chooses between a = %j and b = %j', (a, b, expected) => {
  const first = (order: keyof typeof podOrders) =>
    [pod('a', a), pod('b', b)].toSorted(podOrders[order])[0]?.metadata.name
  expect({ attach: first('attach'), logs: first('logs') }).toEqual(expected)
})
