import { expect, it } from 'vitest'
import {
  testAttributes,
  testContext,
  withoutWaiting,
} from '../../../../../testing/fixtures/admission-fixture'
import type { KubeObject, ResourceRef } from '../../../object'
import { LEASES, NODES, PODS, SERVICEACCOUNTS } from '../../../resources'
import type { AdmissionAttributes } from '../attributes'
import { Reinvocation } from '../reinvocation'
import { nodeRestriction } from './node-restriction'

const user = { user: 'system:node:one', groups: ['system:nodes'] }
const node = (labels = {}, spec = {}) => ({ metadata: { name: 'one', uid: 'n', labels }, spec })
const volumes = [{ projected: { sources: [{ serviceAccountToken: {} }] } }]
const podOn = (nodeName: string) => ({
  metadata: { name: `on-${nodeName}`, namespace: 'default', uid: 'p' },
  spec: { nodeName, volumes },
})
const mirror = (metadata = {}, spec = {}) => ({
  metadata: {
    name: 'etcd-one',
    annotations: { 'kubernetes.io/config.mirror': 'hash' },
    ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'one', uid: 'n', controller: true }],
    ...metadata,
  },
  spec: { nodeName: 'one', ...spec },
})

type Request = readonly [ResourceRef, Partial<AdmissionAttributes>]

const create = (ref: ResourceRef, object: KubeObject): Request => [ref, { object }]
const updateNode = (object: KubeObject): Request => [
  NODES,
  { operation: 'UPDATE', object, oldObject: node() },
]
const onPod = (nodeName: string, more: Partial<AdmissionAttributes>): Request => [
  PODS,
  { object: podOn(nodeName), oldObject: podOn(nodeName), ...more },
]
const token = (pod: string, audiences: string[] = []): Request => {
  const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: pod, uid: 'p' }
  const object = { metadata: { name: 'default' }, spec: { boundObjectRef, audiences } }
  return [SERVICEACCOUNTS, { subresource: 'token', object }]
}
const status = { operation: 'UPDATE', subresource: 'status' } as const

function refusalOf([resource, overrides]: Request): string | undefined {
  const context = testContext(
    { nodes: [node()], pods: [podOn('one'), podOn('two')] },
    { authorize: () => ({ allowed: false, reason: '' }) },
  )
  const attributes = testAttributes(resource, { user, ...overrides })
  const result = nodeRestriction.mutate?.(attributes, context, new Reinvocation())
  const verdict = result && 'next' in result ? withoutWaiting(result) : result
  return verdict?.ok === false ? verdict.status.message : undefined
}

it.each<[string, Request]>([
  ['its own labels', updateNode(node({ rack: '7', 'node.kubernetes.io/pool': 'a' }))],
  ['its mirror pod', create(PODS, mirror())],
  ["its pod's status", onPod('one', status)],
  ["its pod's token", token('on-one')],
  [
    "anything if it isn't in system:nodes",
    onPod('two', { ...status, user: { ...user, groups: [] } }),
  ],
])('AZ4 lets a kubelet write %s', (_, request) => {
  expect(refusalOf(request)).toBeUndefined()
})

it.each<[string, Request]>([
  ['not allowed to modify node "two"', create(NODES, { metadata: { name: 'two' } })],
  ['set the following labels: a.k8s.io/b', create(NODES, node({ 'a.k8s.io/b': '' }))],
  [
    'modify labels: node-role.kubernetes.io/worker',
    updateNode(node({ 'node-role.kubernetes.io/worker': '' })),
  ],
  ['modify taints', updateNode(node({}, { taints: [{ key: 'a', effect: 'NoSchedule' }] }))],
  ['can only create mirror pods', create(PODS, mirror({ annotations: {} }))],
  ['with an owner reference set to itself', create(PODS, mirror({ ownerReferences: [] }))],
  ['that reference secrets', create(PODS, mirror({}, { imagePullSecrets: [{ name: 'a' }] }))],
  ['can only update pod status', onPod('two', status)],
  ['can only delete pods', onPod('two', { operation: 'DELETE' })],
  ['can only evict pods', onPod('two', { subresource: 'eviction' })],
  ['a pod scheduled on a different node', token('on-two')],
  ['request tokens for audience "vault"', token('on-one', ['vault'])],
  [
    'lease with the same name',
    [LEASES, { namespace: 'kube-node-lease', object: { metadata: { name: 'two' } } }],
  ],
])('AZ4 refuses with "%s"', (message, request) => {
  expect(refusalOf(request)).toContain(message)
})
