import { describe, expect, it } from 'vitest'
import type { KubeObject, ResourceRef } from '../../../api/object'
import { CONFIGMAPS } from '../../../api/resources'
import { OwnershipGraph } from './graph'
import { type OwnerState, planCollection } from './plan'

const ref: ResourceRef = CONFIGMAPS

function object(
  uid: string,
  owners: readonly string[],
  finalizers: readonly string[] = [],
): KubeObject {
  const ownerReferences = owners.map((owner) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    name: owner,
    uid: owner,
    blockOwnerDeletion: true,
  }))
  const deletionTimestamp = finalizers.length > 0 ? 'now' : undefined
  return {
    metadata: { name: uid, namespace: 'n', uid, ownerReferences, finalizers, deletionTimestamp },
  }
}

describe('planCollection (CM8)', () => {
  it.each<[OwnerState[], boolean, object]>([
    [['solid'], false, { type: 'keep' }],
    [['absent'], false, { type: 'delete', policy: 'Background' }],
    [['solid', 'absent'], false, { type: 'unlink', uids: ['o1'] }],
    [['solid', 'waiting'], true, { type: 'unlink', uids: ['o1'] }],
    [['waiting'], true, { type: 'delete', policy: 'Foreground' }],
    [['waiting'], false, { type: 'delete', policy: 'Background' }],
  ])('owners %j, dependents %s', (states, hasDependents, action) => {
    const owners = states.map((_, i) => `o${i}`)
    expect(planCollection(object('x', owners), states, hasDependents)).toEqual(action)
  })
})

describe('OwnershipGraph', () => {
  function graph() {
    const deletions: string[] = []
    const orphans: string[] = []
    const crossNamespace: string[] = []
    const ownership = new OwnershipGraph({
      attemptToDelete: (uid) => void deletions.push(uid),
      attemptToOrphan: (uid) => void orphans.push(uid),
      onCrossNamespaceOwner: ({ uid }, owner) => void crossNamespace.push(`${owner.uid} of ${uid}`),
      resourceOf: () => ref,
    })
    return {
      graph: ownership,
      deletions,
      orphans,
      foreign: crossNamespace,
      drain: () => deletions.splice(0),
    }
  }

  it.each([
    ['first', ['a', 'b']],
    ['last', ['b', 'a']],
  ])(
    'enqueues a dependent whose owner is in another namespace, when the owner is observed %s',
    (_, order) => {
      const { graph: g, drain, foreign: crossNamespace } = graph()
      const objects: { readonly [uid: string]: KubeObject } = {
        a: { metadata: { ...object('a', []).metadata, namespace: 'other' } },
        b: object('b', ['a']),
      }
      for (const uid of order) g.observe(ref, objects[uid] as KubeObject)
      expect(crossNamespace).toEqual(['a of b'])
      expect(drain()).toContain('b')
    },
  )

  it('enqueues a dependent whose owner reference has the wrong name', () => {
    const { graph: g, drain } = graph()
    g.observe(ref, { metadata: { ...object('a', []).metadata, name: 'renamed' } })
    g.observe(ref, object('b', ['a']))
    expect(drain()).toEqual(['b'])
  })

  it('enqueues the dependents of a deleted object', () => {
    const { graph: g, drain } = graph()
    g.observe(ref, object('a', []))
    g.observe(ref, object('b', ['a']))
    expect(drain()).toEqual([])
    g.remove('a')
    expect(drain()).toEqual(['b'])
  })

  it('adds and enqueues a virtual node for an owner that has not been observed', () => {
    const { graph: g, drain } = graph()
    g.observe(ref, object('b', ['a']))
    expect(g.get('a')?.isVirtual).toBe(true)
    expect(drain()).toEqual(['a'])
    g.observe(ref, object('a', []))
    expect(g.get('a')?.isVirtual).toBe(false)
    expect(g.get('a')?.dependents).toEqual(new Set(['b']))
  })

  it('waits for blocking dependents in a foreground deletion, even in a cycle', () => {
    const { graph: g, drain } = graph()
    g.observe(ref, object('a', ['b']))
    g.observe(ref, object('b', ['a']))
    drain()
    g.observe(ref, object('a', ['b'], ['foregroundDeletion']))
    expect(drain()).toEqual(['b', 'a'])
    const node = g.get('a')
    expect(node && g.blockingDependents(node).map(({ identity }) => identity.uid)).toEqual(['b'])
    g.remove('b')
    expect(drain()).toEqual(['a', 'a'])
  })

  it('restores the dependents of an owner that was removed only from the graph', () => {
    const { graph: g } = graph()
    g.observe(ref, object('a', []))
    g.observe(ref, object('b', ['a']))
    g.remove('a')
    g.observe(ref, object('a', []))
    const dependent = g.get('b')
    if (dependent) g.restoreOwnerLinks(dependent)
    expect(g.get('a')?.dependents).toEqual(new Set(['b']))
  })

  it('enqueues an object with the orphan finalizer for orphaning', () => {
    const { graph: g, orphans } = graph()
    g.observe(ref, object('a', [], ['orphan']))
    expect(orphans).toEqual(['a'])
  })

  it('handles a second delete with a different propagation policy', () => {
    const { graph: g, orphans } = graph()
    g.observe(ref, object('a', [], ['foregroundDeletion']))
    expect(g.get('a')?.isDeletingDependents).toBe(true)
    g.observe(ref, object('a', [], ['orphan']))
    expect(g.get('a')?.isDeletingDependents).toBe(false)
    expect(orphans).toEqual(['a'])
  })
})
