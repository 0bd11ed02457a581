import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { ObjectTable } from '../../session/objects/table'
import { sessionWith } from '../../session/owners/session-fixture'
import { revisionMarks, templateOf } from './pod-revisions'

function controlledBy(kind: string, uid: string) {
  return [{ apiVersion: 'apps/v1', kind, name: uid, uid, controller: true }]
}

function pod(name: string, kind: string, owner: string, hash?: string): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'default',
      labels: hash ? { 'controller-revision-hash': hash } : {},
      ownerReferences: controlledBy(kind, owner),
    },
    spec: { containers: [] },
    status: {},
  }
}

function replicaSet(uid: string, revision: number): KubeObject {
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      uid,
      name: uid,
      namespace: 'default',
      annotations: { 'deployment.kubernetes.io/revision': String(revision) },
      ownerReferences: controlledBy('Deployment', 'web'),
    },
  }
}

function cluster() {
  const table = () => new ObjectTable(() => undefined)
  const cluster = { pods: table(), replicaSets: table(), statefulSets: table() }
  const marks = revisionMarks(sessionWith({ cluster }))
  return { ...cluster, textOf: (pod: Pod) => marks.get().get(templateOf(pod)) }
}

describe('revisionMarks', () => {
  it('marks the pods of a Deployment only while it has pods of two revisions', () => {
    const { pods, replicaSets, textOf } = cluster()
    const [old, next] = [pod('a', 'ReplicaSet', 'r1'), pod('b', 'ReplicaSet', 'r2')]
    replicaSets.put(replicaSet('r1', 1))
    replicaSets.put(replicaSet('r2', 2))
    replicaSets.flush()
    pods.put(old)
    pods.flush()
    expect(textOf(old)).toBeUndefined()
    pods.put(next)
    pods.flush()
    expect([textOf(old), textOf(next)]).toEqual([
      { text: 'rev 1', latest: false },
      { text: 'rev 2', latest: true },
    ])
    pods.remove(old)
    pods.flush()
    expect(textOf(next)).toBeUndefined()
  })

  it('marks the pods of a StatefulSet as new or old according to status.updateRevision', () => {
    const { pods, statefulSets, textOf } = cluster()
    const all = ['db-a', 'db-b'].map((hash) => pod(hash, 'StatefulSet', 's', hash))
    statefulSets.put({
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { uid: 's', name: 'db', namespace: 'default' },
      status: { updateRevision: 'db-a' },
    } as unknown as KubeObject)
    statefulSets.flush()
    for (const pod of all) pods.put(pod)
    pods.flush()
    expect(all.map((pod) => textOf(pod)?.text)).toEqual(['new', 'old'])
  })
})
