import { expect, it } from 'vitest'
import type { Deployment, ReplicaSet, StatefulSet } from '../../../api/generated/apps-v1'
import type { Node, Pod } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { emptyTables } from '../../session/session-fixture'
import { lab, machine } from '../machine/lab-fixture'
import { ActivityLog } from './activity-log'

const SECOND = 1_000_000
const BOOT = 'The cluster is ready: 1 master, 2 workers.'

function timestamp(second: number): string {
  return new Date(second * 1000).toISOString().replace('.000', '')
}

interface PodTimes {
  readonly created: number
  readonly deleted?: number
}

function pod(name: string, nodeName: string, { created, deleted }: PodTimes, kind = 'ReplicaSet') {
  const ready = { type: 'Ready', status: 'True', lastTransitionTime: timestamp(created) }
  const lost = { type: 'DisruptionTarget', status: 'True', reason: 'DeletionByTaintManager' }
  const deletion = deleted === undefined ? {} : { deletionTimestamp: timestamp(deleted) }
  const owner = { apiVersion: 'apps/v1', kind, name: 'web', uid: 'web', controller: true }
  return {
    kind: 'Pod',
    metadata: {
      name,
      uid: `${name} ${created}`,
      namespace: 'default',
      creationTimestamp: timestamp(created),
      ...deletion,
      ownerReferences: [owner],
    },
    spec: { nodeName, containers: [] },
    status: { phase: 'Running', conditions: deleted === undefined ? [ready] : [lost] },
  } as Pod
}

/** Creates an ActivityLog for a cluster in which worker-1 is NotReady from second 100 on. */
function setup() {
  const tables = emptyTables()
  const machines = [machine('master-1'), machine('worker-1'), machine('worker-2')]
  let now = 0
  const log = new ActivityLog(tables, () => lab(machines, { time: now * SECOND }))
  const sync = (second: number, pods: readonly Pod[]) => {
    now = second
    for (const pod of pods) tables.pods.put(pod)
    for (const table of Object.values(tables)) table.flush()
    log.sync()
    return log.captions().map(({ text }) => text)
  }
  tables.nodes.put({
    kind: 'Node',
    metadata: { name: 'worker-1' },
    spec: {},
    status: {
      conditions: [{ type: 'Ready', status: 'Unknown', lastTransitionTime: timestamp(100) }],
    },
  } as Node)
  return { sync, tables }
}

const old = { created: 10 }
const metadata = { name: 'web', namespace: 'default', uid: 'web' }

it('reports all pods of a lost node in one caption, however late the log syncs', () => {
  const { sync, tables } = setup()
  tables.replicaSets.put({ kind: 'ReplicaSet', metadata } as ReplicaSet)
  sync(100, [pod('web-a', 'worker-1', old), pod('web-b', 'worker-1', old)])
  const lost = ['web-a', 'web-b'].map((name) => pod(name, 'worker-1', { ...old, deleted: 400 }))
  const fresh = ['web-c', 'web-d'].map((name) => pod(name, 'worker-2', { created: 401 }))
  expect(sync(900, [...lost, ...fresh])).toEqual([
    BOOT,
    'worker-1 has been NotReady for 5 min, so its 2 pods were replaced on worker-2.',
  ])
})

it('does not wait for a replacement that the workload no longer needs', () => {
  const { sync, tables } = setup()
  const owner = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: 'web' }
  const owned = { ...metadata, ownerReferences: [{ ...owner, controller: true }] }
  tables.replicaSets.put({ kind: 'ReplicaSet', metadata: owned } as KubeObject as ReplicaSet)
  tables.deployments.put({
    kind: 'Deployment',
    metadata,
    spec: { replicas: 1, template: {} },
    status: { replicas: 1, availableReplicas: 1, updatedReplicas: 1 },
  } as Deployment)
  sync(100, [pod('web-a', 'worker-1', old), pod('web-b', 'worker-2', old)])
  sync(400, [pod('web-a', 'worker-1', { ...old, deleted: 400 })])
  expect(sync(410, []).at(-1)).toBe('worker-1 has been NotReady for 5 min, so its pod was deleted.')
})

it('reports a manually deleted StatefulSet pod once', () => {
  const { sync, tables } = setup()
  tables.statefulSets.put({
    kind: 'StatefulSet',
    metadata,
    spec: { replicas: 1, template: {} },
    status: { replicas: 1, availableReplicas: 1, updatedReplicas: 1 },
  } as StatefulSet)
  const statefulPod = (times: PodTimes) => pod('web-0', 'worker-2', times, 'StatefulSet')
  tables.nodes.put({ kind: 'Node', metadata: { name: 'worker-2' }, spec: {} } as Node)
  sync(100, [statefulPod(old)])
  const deleted = statefulPod({ ...old, deleted: 200 })
  sync(200, [{ ...deleted, status: { phase: 'Running' } }])
  expect(sync(203, [statefulPod({ created: 201 })]).slice(1)).toEqual([
    'web-0 was deleted, so a new pod started on worker-2.',
  ])
})
