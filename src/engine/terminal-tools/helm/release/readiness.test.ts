import { expect, it } from 'vitest'
import { seconds } from '../../../sim/time'
import { completionProblem, readinessProblem } from './readiness'

const metadata = { name: 'a', generation: 2, creationTimestamp: '1970-01-01T00:00:00Z' }
const condition = (type: string, status: string, reason = '') => ({
  conditions: [{ type, status, reason, message: reason }],
})

it.each([
  ['apps/v1', 'Deployment', { observedGeneration: 1 }, 'InProgress', /latest observed generation/],
  [
    'apps/v1',
    'Deployment',
    condition('Progressing', 'False', 'ProgressDeadlineExceeded'),
    'Failed',
    /deadline/,
  ],
  ['apps/v1', 'StatefulSet', { replicas: 2, readyReplicas: 2 }, 'InProgress', 'updated: 0/2'],
  ['apps/v1', 'DaemonSet', {}, 'InProgress', /observedGeneration not found/],
  ['v1', 'PersistentVolumeClaim', { phase: 'Pending' }, 'InProgress', /not Bound/],
  ['v1', 'Pod', condition('PodScheduled', 'False', 'Unschedulable'), 'Failed', /scheduled/],
  ['example.com/v1', 'Tea', condition('Ready', 'False', 'Cold'), 'InProgress', 'Cold'],
])('%s %s with the status %j is %s', (apiVersion, kind, status, expected, message) => {
  const object = { apiVersion, kind, metadata, spec: { replicas: 2 }, status: status as object }
  const problem = readinessProblem(object, seconds(20))
  expect(problem?.status).toBe(expected)
  expect(problem?.message).toMatch(message)
})

it('counts a running Job as ready, but not as complete', () => {
  const status = { startTime: metadata.creationTimestamp, conditions: [] }
  const job = { apiVersion: 'batch/v1', kind: 'Job', metadata, status }
  expect(readinessProblem(job, 0)).toBeUndefined()
  expect(completionProblem(job)?.message).toBe('Job in progress')
})
