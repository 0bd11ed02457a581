import { expect, it } from 'vitest'
import type { Deployment, StatefulSet } from '../../../api/generated/apps-v1'
import { workloadProgress } from './workload-progress'
import { doneText, progressText, type WorkloadCause } from './workload-text'

const deployment = (replicas: number, total: number, ready: number): Deployment => ({
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas,
    selector: {},
    template: { spec: { containers: [{ name: 'web', image: 'nginx:1.28' }] } },
  },
  status: { replicas: total, availableReplicas: ready, updatedReplicas: 1 },
})

it.each<[WorkloadCause, Deployment, string]>([
  [{ kind: 'created' }, deployment(3, 3, 1), 'web is starting: 1 of 3 pods ready.'],
  [{ kind: 'scaled', from: 36 }, deployment(3, 35, 35), 'web: scaling down, 35 → 3.'],
  [{ kind: 'scaled', from: 3 }, deployment(36, 36, 5), 'web: scaling up, 5 → 36.'],
  [
    { kind: 'updated' },
    deployment(3, 4, 3),
    'web is being updated to nginx:1.28: 1 of 3 pods replaced.',
  ],
])('describes the progress for the cause %o', (cause, workload, text) => {
  expect(progressText(cause, workloadProgress(workload))).toBe(text)
})

it.each<[string, StatefulSet['spec']['updateStrategy'], number, string]>([
  ['all', {}, 3, 'Its 3 pods run nginx:1.28.'],
  [
    'a partition',
    { rollingUpdate: { partition: 2 } },
    1,
    'The partition is 2, so 1 of its 3 pods runs nginx:1.28.',
  ],
  [
    'a high partition',
    { rollingUpdate: { partition: 3 } },
    0,
    'The partition is 3, so no pod was replaced.',
  ],
  [
    'OnDelete',
    { type: 'OnDelete' },
    0,
    'Its 3 pods run nginx:1.28 once you delete them (OnDelete).',
  ],
])('reports which pods an update applies to: %s', (_, updateStrategy, updatedReplicas, text) => {
  const { spec } = deployment(3, 3, 3)
  const progress = workloadProgress({
    kind: 'StatefulSet',
    metadata: { name: 'web', namespace: 'default' },
    spec: { ...spec, updateStrategy, serviceName: 'web' },
    status: { replicas: 3, availableReplicas: 3, updatedReplicas },
  })
  expect(progress.isSettled).toBe(true)
  expect(doneText({ kind: 'updated' }, progress, [])).toBe(`web was updated. ${text}`)
})

it('reports the reason when the API server forbids new pods', () => {
  const message = 'pods "web-1" is forbidden: exceeded quota: small'
  const conditions = [{ type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message }]
  const rejected = { ...deployment(5, 3, 3), status: { conditions } }
  expect(workloadProgress(rejected).rejection?.message).toBe('exceeded quota: small')
})
