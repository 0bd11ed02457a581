import { expect, it } from 'vitest'
import { manifestOf } from './manifest-of'

const labels = { app: 'web', 'topology.kubernetes.io/zone': 'b', 'controller-uid': '1' }

it.each([
  ['Pod', ['app', 'controller-uid']],
  ['Job', ['app', 'topology.kubernetes.io/zone']],
  ['ConfigMap', Object.keys(labels)],
])('leaves out the labels that the cluster puts on a %s', (kind, kept) => {
  const { metadata } = manifestOf({ kind, metadata: { name: 'web', uid: '1', labels } })
  expect(Object.keys(metadata)).toEqual(['name', 'labels'])
  expect(Object.keys(metadata.labels ?? {})).toEqual(kept)
})

it("keeps the user's taints on a Node, and omits those of the node lifecycle controller", () => {
  const keys = ['class', 'node.kubernetes.io/unreachable', 'node.kubernetes.io/out-of-service']
  const spec = { taints: keys.map((key) => ({ key, effect: 'NoSchedule' })) }
  const node = { kind: 'Node', metadata: { name: 'worker-1' }, spec }
  expect(manifestOf(node)).toMatchObject({ spec: { taints: [{ key: keys[0] }, { key: keys[2] }] } })
})
