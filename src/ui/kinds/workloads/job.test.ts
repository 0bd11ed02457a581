import { expect, it } from 'vitest'
import type { Job } from '#engine/api/generated/batch-v1'
import { jobCountsOf } from '#engine/explain/results/job-tries'
import type { LabState } from '#engine/lab/state'
import { job } from './job'
import { jobFigure } from './job-figures'

it('gives a work queue the same goal in the headline, in its figure and on its card', () => {
  const queue = {
    kind: 'Job',
    metadata: { name: 'queue' },
    spec: { parallelism: 3, template: {} },
    status: { succeeded: 3 },
  } as Job
  const { meters } = jobFigure(queue, 'parallelism', { pods: [], jobs: [], lab: {} as LabState })
  expect(jobCountsOf(queue)).toMatchObject({ done: 3, needed: 1, isQueue: true })
  expect(meters?.[0]?.text).toBe('3 succeeded, needs 1')
  expect(job.progress(queue)).toMatchObject({ done: 1, desired: 1 })
})
