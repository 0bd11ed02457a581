import { describe, expect, it } from 'vitest'
import { chainOf, stepsOf } from '../../../../testing/fixtures/cause-steps'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { runToFinish } from '../../../../testing/fixtures/controller-workloads'
import type { Job } from '../../../api/generated/batch-v1'
import { JOBS, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { garbageCollector } from '../garbage-collector/controller'
import { setUpJobs } from './controller'

const controllers = [setUpJobs, garbageCollector]

const template = (image: string) => ({
  spec: { restartPolicy: 'Never', containers: [{ name: 'c', image }] },
})
const condition = (job: Job, type: string) => job.status.conditions?.find((x) => x.type === type)
const typesOf = (job: Job) => job.status.conditions?.map(({ type }) => type)

/** Runs a Job until five seconds after it has finished. */
function run(spec: object) {
  const c = controllerFixture(controllers)
  runToFinish(c, spec)
  c.advance(seconds(5))
  return { c, job: c.get(JOBS, 'j') }
}

describe('Job (CM6)', () => {
  it('sets SuccessCriteriaMet before Complete', () => {
    const c = controllerFixture(controllers)
    expect(typesOf(runToFinish(c, { template: template('true') }))).toEqual([
      'SuccessCriteriaMet',
      'Complete',
    ])
  })

  it('fails immediately on an exit code that matches a FailJob rule', () => {
    const c = controllerFixture(controllers)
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
    const c = controllerFixture(controllers)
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
    const c = controllerFixture(controllers)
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
    const c = controllerFixture(controllers)
    const spec = { parallelism: 2, completions: 2, backoffLimit: 3, template: template('false') }
    const job = runToFinish(c, spec)
    expect(job.status.failed).toBe(4)
    expect(job.status.conditions?.at(-1)?.reason).toBe('BackoffLimitExceeded')
  })

  it('adopts a pod whose owner reference was removed', () => {
    const c = controllerFixture(controllers)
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

  it.each(['NonIndexed', 'Indexed'])('completes, counting each pod once (%s)', (completionMode) => {
    const pod = template('true')
    const { c, job } = run({ completions: 5, parallelism: 2, completionMode, template: pod })
    expect(job.status.succeeded).toBe(5)
    expect(job.status.active).toBeUndefined()
    expect(job.status.completedIndexes).toBe(completionMode === 'Indexed' ? '0-4' : undefined)
    expect(condition(job, 'Complete')).toMatchObject({
      status: 'True',
      reason: 'CompletionsReached',
      message: 'Reached expected number of succeeded pods',
    })
    expect(c.list(PODS)).toHaveLength(5)
    expect(c.list(PODS).every(({ metadata }) => !metadata.finalizers?.length)).toBe(true)
    c.runTask(
      c.client.delete(
        JOBS,
        { namespace: 'default', name: 'j' },
        { propagationPolicy: 'Background' },
      ),
    )
    c.until(() => c.list(PODS).length === 0)
  })

  it('fails after exceeding its backoff limit', () => {
    const pod = template('false')
    const { job } = run({ backoffLimit: 2, template: pod })
    expect(job.status.failed).toBe(3)
    expect(condition(job, 'Failed')).toMatchObject({
      reason: 'BackoffLimitExceeded',
      message: 'Job has reached the specified backoff limit',
    })
  })

  it('fails at its active deadline', () => {
    const pod = template('sleep')
    const { c, job } = run({ activeDeadlineSeconds: 10, template: pod })
    expect(condition(job, 'Failed')?.reason).toBe('DeadlineExceeded')
    expect(c.list(PODS)).toHaveLength(0)
  })
})

it("traces the deletion of a Job's pod to its active deadline", () => {
  const { c } = run({ activeDeadlineSeconds: 10, template: template('sleep') })
  const chain = chainOf(c, stepsOf(c, 'delete', 'Pod')[0])
  expect([chain[0], chain.at(-2)]).toEqual([
    'user create Job',
    "job-controller timeout Job: waited 10 s, the Job's activeDeadlineSeconds",
  ])
})
