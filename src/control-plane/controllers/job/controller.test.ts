import { describe, expect, it } from 'vitest'
import type { Job } from '../../../api/generated/batch-v1'
import { JOBS, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import {
  type ControllerFixture,
  controllerFixture,
} from '../../../testing/fixtures/controller-fixture'

const template = (image: string) => ({
  spec: { restartPolicy: 'Never', containers: [{ name: 'c', image }] },
})
const typesOf = (job: Job) => job.status.conditions?.map(({ type }) => type)

function runToFinish(c: ControllerFixture, spec: object): Job {
  c.create(JOBS, 'j', spec)
  const isFinished = () =>
    typesOf(c.get(JOBS, 'j'))?.some((type) => /^(Complete|Failed)$/.test(type))
  c.until(() => isFinished() ?? false, seconds(600))
  return c.get(JOBS, 'j')
}

describe('Job (CM6)', () => {
  it('sets SuccessCriteriaMet before Complete', () => {
    const c = controllerFixture()
    expect(typesOf(runToFinish(c, { template: template('true') }))).toEqual([
      'SuccessCriteriaMet',
      'Complete',
    ])
  })

  it('fails immediately on an exit code that matches a FailJob rule', () => {
    const c = controllerFixture()
    const onExitCodes = { containerName: 'c', operator: 'In', values: [42] }
    const podFailurePolicy = { rules: [{ action: 'FailJob', onExitCodes }] }
    const job = runToFinish(c, { backoffLimit: 4, podFailurePolicy, template: template('exit:42') })
    expect(job.status.failed).toBe(1)
    expect(typesOf(job)).toEqual(['FailureTarget', 'Failed'])
    expect(job.status.conditions?.[1]?.reason).toBe('PodFailurePolicy')
    expect(c.events('j').at(-1)).toMatch(
      /^Warning PodFailurePolicy Container c for pod default\/j-/,
    )
  })

  it('continues with the other indexes when one exceeds backoffLimitPerIndex', () => {
    const c = controllerFixture()
    const job = runToFinish(c, {
      completions: 4,
      parallelism: 2,
      completionMode: 'Indexed',
      backoffLimitPerIndex: 1,
      template: template('fails:1'),
    })
    expect(job.status).toMatchObject({ completedIndexes: '0,2,3', failedIndexes: '1', failed: 2 })
    expect(job.status.conditions?.at(-1)?.reason).toBe('FailedIndexes')
  })

  it('completes when the success policy is met, and stops the other indexes', () => {
    const c = controllerFixture()
    const job = runToFinish(c, {
      completions: 3,
      parallelism: 3,
      completionMode: 'Indexed',
      successPolicy: { rules: [{ succeededCount: 1 }] },
      template: template('ends:1'),
    })
    expect(job.status).toMatchObject({ completedIndexes: '1', succeeded: 1 })
    expect(typesOf(job)).toEqual(['SuccessCriteriaMet', 'Complete'])
    expect(job.status.conditions?.at(-1)?.reason).toBe('SuccessPolicy')
  })

  it('counts the failures of all its pods against backoffLimit', () => {
    const c = controllerFixture()
    const spec = { parallelism: 2, completions: 2, backoffLimit: 3, template: template('false') }
    const job = runToFinish(c, spec)
    expect(job.status.failed).toBe(4)
    expect(job.status.conditions?.at(-1)?.reason).toBe('BackoffLimitExceeded')
  })

  it('adopts a pod whose owner reference was removed', () => {
    const c = controllerFixture()
    c.create(JOBS, 'j', { template: template('sleep') })
    c.until(() => c.list(PODS)[0]?.status?.phase === 'Running')
    const { name } = (c.list(PODS)[0] as { metadata: { name: string } }).metadata
    const body = { metadata: { ownerReferences: null } }
    c.runTask(c.client.patch(PODS, { namespace: 'default', name }, 'merge', body))
    c.advance(seconds(5))
    const [pod, ...others] = c.list(PODS)
    expect(others).toEqual([])
    expect(pod?.metadata.ownerReferences?.[0]?.name).toBe('j')
    expect(pod?.metadata.finalizers).toEqual(['batch.kubernetes.io/job-tracking'])
  })
})
