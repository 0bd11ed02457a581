import type { Pod } from '#engine/api/generated/core-v1'

/** The events of a pod's life, in seconds. */
export interface Life {
  readonly owner?: string
  readonly node?: string
  readonly created?: number
  readonly started?: number
  readonly isReady?: boolean
  readonly unreadySince?: number
  readonly deleted?: number
  readonly waiting?: string
  readonly phase?: string
}

/** Returns a pod of the workload `web`, by default a ReplicaSet's pod on a worker. */
export function podWith(name: string, life: Life): Pod {
  const { owner = 'ReplicaSet', node = 'worker-1', created = 0, started, deleted, waiting } = life
  const at = (seconds: number) => new Date(seconds * 1000).toISOString()
  const state =
    started === undefined
      ? { waiting: { reason: waiting } }
      : { running: { startedAt: at(started) } }
  const lastTransitionTime = at(life.unreadySince ?? created)
  return {
    metadata: {
      name,
      namespace: 'default',
      creationTimestamp: at(created),
      ownerReferences: owner
        ? [{ apiVersion: 'v1', kind: owner, name: 'web', uid: 'web', controller: true }]
        : [],
      ...(deleted && { deletionTimestamp: at(deleted + 30), deletionGracePeriodSeconds: 30 }),
    },
    spec: { nodeName: node, containers: [{ name: 'main' }] },
    status: {
      phase: life.phase ?? (started === undefined ? 'Pending' : 'Running'),
      ...(node && {
        conditions: [
          { type: 'Ready', status: life.isReady ? 'True' : 'False', lastTransitionTime },
        ],
        containerStatuses: [{ name: 'main', restartCount: 0, state }],
      }),
    },
  } as unknown as Pod
}
