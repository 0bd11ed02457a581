import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { deletionHolds } from './deletion-holds'

function terminating(kind: string, metadata: object, fields: object = {}): KubeObject {
  const deletionTimestamp = '2026-01-01T00:00:00Z'
  const common = { name: 'a', uid: 'a', deletionTimestamp }
  return { apiVersion: 'v1', kind, metadata: { ...common, ...metadata }, ...fields }
}

const empty = { objects: [], nodeReady: {} }

describe('deletionHolds', () => {
  it('lists only the dependents that block a foreground deletion', () => {
    const dependent = (blockOwnerDeletion: boolean) =>
      terminating('Pod', { ownerReferences: [{ uid: 'a', blockOwnerDeletion }] })
    const objects = [dependent(true), dependent(false)]
    const owner = terminating('ConfigMap', { finalizers: ['foregroundDeletion'] })
    const [hold] = deletionHolds(owner, { ...empty, objects })
    expect(hold?.objects).toEqual([objects[0]])
    expect(hold?.foreignFinalizer).toBeUndefined()
  })

  it("names a pod's kubelet until it has confirmed the deletion", () => {
    const pod = (deletionGracePeriodSeconds: number) =>
      terminating('Pod', { deletionGracePeriodSeconds }, { spec: { nodeName: 'worker-1' } })
    const silent = { ...empty, nodeReady: { 'worker-1': 'Unknown' } }
    expect(deletionHolds(pod(30), silent)).toEqual([
      { title: 'The kubelet on worker-1', sentence: expect.stringContaining("doesn't report") },
    ])
    expect(deletionHolds(pod(0), silent)).toEqual([])
  })

  it("quotes a namespace's failed discovery", () => {
    const message = 'Discovery failed for some groups, 1 failing'
    const conditions = [{ type: 'NamespaceDeletionDiscoveryFailure', status: 'True', message }]
    const namespace = terminating('Namespace', {}, { status: { conditions } })
    expect(deletionHolds(namespace, empty)).toEqual([
      { title: 'Discovery failed', sentence: message },
    ])
  })
})
