import { expect, it } from 'vitest'
import type { Node, Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { type ComparedMoment, changesBetween } from './changes'

const web = (replicas: number, image: string) =>
  ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: {
      name: 'web',
      namespace: 'default',
      annotations: { 'kubectl.kubernetes.io/last-applied-configuration': image },
    },
    spec: { replicas, template: { spec: { containers: [{ name: 'web', image }] } } },
  }) as unknown as KubeObject

const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'shop' } }

const pod = (name: string, uid: string, namespace = 'default') =>
  ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, uid },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
    status: { phase: 'Pending' },
  }) as unknown as Pod

const node = (status: string) =>
  ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'worker-1', uid: 'n' },
    status: { conditions: [{ type: 'Ready', status }] },
  }) as unknown as Node

const moment = (parts: Partial<ComparedMoment>): ComparedMoment => ({
  time: 0,
  userObjects: [],
  pods: [],
  nodes: [],
  ...parts,
})

const describeChanges = (before: Partial<ComparedMoment>, after: Partial<ComparedMoment>) => {
  const { userObjects, podsAndNodes } = changesBetween(moment(before), moment(after))
  return [userObjects, podsAndNodes].map((changes) =>
    changes.map(({ title, verb, details }) => `${title} ${verb}: ${details.join(', ')}`),
  )
}

it("describes changes to the user's objects by field name", () => {
  const before = { userObjects: [web(3, 'nginx:1.27'), settings] }
  expect(describeChanges(before, { userObjects: [web(6, 'nginx:1.28')] })[0]).toEqual([
    'Deployment web changed: replicas 3 → 6, image nginx:1.27 → nginx:1.28',
    'ConfigMap a in shop gone: ',
  ])
  expect(describeChanges(before, before)).toEqual([[], []])
})

it('describes status changes of pods and nodes, leaving out system pods', () => {
  const before = { nodes: [node('True')], pods: [pod('db-0', '1'), pod('x', '2', 'kube-system')] }
  const after = { nodes: [node('False')], pods: [pod('db-0', '3'), pod('web', '4')] }
  expect(describeChanges(before, after)[1]).toEqual([
    'Node worker-1 changed: Ready → NotReady',
    'Pod db-0 changed: replaced by a new one',
    'Pod web added: Pending',
  ])
})

it('lists a pod that the user created only once', () => {
  const barePod = pod('lone', '1')
  expect(describeChanges({}, { userObjects: [barePod], pods: [barePod] })).toEqual([
    ['Pod lone added: '],
    [],
  ])
})
