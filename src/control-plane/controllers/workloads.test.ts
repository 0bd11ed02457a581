import { describe, expect, it } from 'vitest'
import type { Job } from '../../api/generated/batch-v1'
import type { KubeObject } from '../../api/object'
import {
  CONTROLLERREVISIONS,
  CRONJOBS,
  DAEMONSETS,
  DEPLOYMENTS,
  JOBS,
  PERSISTENTVOLUMECLAIMS,
  PODDISRUPTIONBUDGETS,
  PODS,
  STATEFULSETS,
} from '../../api/resources'
import { seconds } from '../../sim/time'
import { controllerFixture } from '../../testing/fixtures/controller-fixture'

const labels = { app: 'x' }
const template = (image: string, more: object = {}) => ({
  metadata: { labels },
  spec: { containers: [{ name: 'c', image }], ...more },
})
const names = (objects: readonly KubeObject[]) =>
  objects.map(({ metadata }) => metadata.name).sort()

describe('StatefulSet (CM4)', () => {
  it('creates and updates pods in order, and keeps their names and PVCs', () => {
    const c = controllerFixture()
    c.create(STATEFULSETS, 's', {
      replicas: 3,
      serviceName: 's',
      selector: { matchLabels: labels },
      template: template('a:1'),
      volumeClaimTemplates: [
        {
          metadata: { name: 'data' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
        },
      ],
    })
    let maxNotRunning = 0
    c.until(() => {
      const pods = c.list(PODS)
      maxNotRunning = Math.max(
        maxNotRunning,
        pods.filter((pod) => pod.status.phase !== 'Running').length,
      )
      return pods.length === 3 && c.get(STATEFULSETS, 's').status.readyReplicas === 3
    })
    expect(maxNotRunning).toBeLessThanOrEqual(1)
    expect(names(c.list(PODS))).toEqual(['s-0', 's-1', 's-2'])
    expect(names(c.list(PERSISTENTVOLUMECLAIMS))).toEqual(['data-s-0', 'data-s-1', 'data-s-2'])
    c.patch(STATEFULSETS, 's', {
      template: { spec: { containers: [{ name: 'c', image: 'a:2' }] } },
      updateStrategy: { rollingUpdate: { partition: 1 } },
    })
    c.advance(seconds(20))
    const images = c
      .list(PODS)
      .map(({ metadata, spec }) => [metadata.name, spec.containers[0]?.image])
    expect(images.sort()).toEqual([
      ['s-0', 'a:1'],
      ['s-1', 'a:2'],
      ['s-2', 'a:2'],
    ])
    expect(c.list(CONTROLLERREVISIONS)).toHaveLength(2)
    c.patch(STATEFULSETS, 's', { replicas: 1 })
    c.advance(seconds(10))
    expect(names(c.list(PODS))).toEqual(['s-0'])
    expect(c.list(PERSISTENTVOLUMECLAIMS)).toHaveLength(3)
  })
})

describe('DaemonSet (CM5)', () => {
  it('runs one pod per node, rolls out an update, and keeps the pod of an unreachable node', () => {
    const c = controllerFixture(3)
    c.create(DAEMONSETS, 'd', { selector: { matchLabels: labels }, template: template('a:1') })
    c.until(() => c.get(DAEMONSETS, 'd').status.numberReady === 3)
    const onNodes = () =>
      c
        .list(PODS)
        .map(({ spec }) => spec.nodeName ?? '')
        .sort()
    expect(onNodes()).toEqual(['node-1', 'node-2', 'node-3'])
    c.patch(DAEMONSETS, 'd', { template: { spec: { containers: [{ name: 'c', image: 'a:2' }] } } })
    c.until(() => c.get(DAEMONSETS, 'd').status.updatedNumberScheduled === 3)
    c.nodes.unresponsive.add('node-3')
    c.advance(seconds(400))
    expect(onNodes()).toEqual(['node-1', 'node-2', 'node-3'])
  })
})

describe('Job (CM6)', () => {
  const condition = (job: Job, type: string) => job.status.conditions?.find((x) => x.type === type)
  const run = (spec: object) => {
    const c = controllerFixture()
    c.create(JOBS, 'j', spec)
    c.until(() => {
      const { status } = c.get(JOBS, 'j')
      return (
        status.conditions?.some(({ type }) => type === 'Complete' || type === 'Failed') ?? false
      )
    }, seconds(300))
    c.advance(seconds(5))
    return { c, job: c.get(JOBS, 'j') }
  }

  it.each(['NonIndexed', 'Indexed'])('completes, counting each pod once (%s)', (completionMode) => {
    const pod = template('true', { restartPolicy: 'Never' })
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
    const pod = template('false', { restartPolicy: 'Never' })
    const { job } = run({ backoffLimit: 2, template: pod })
    expect(job.status.failed).toBe(3)
    expect(condition(job, 'Failed')).toMatchObject({
      reason: 'BackoffLimitExceeded',
      message: 'Job has reached the specified backoff limit',
    })
  })

  it('is deleted when ttlSecondsAfterFinished has passed', () => {
    const pod = template('true', { restartPolicy: 'Never' })
    const { c } = run({ ttlSecondsAfterFinished: 20, template: pod })
    expect(c.list(JOBS)).toHaveLength(1)
    c.advance(seconds(30))
    expect([...c.list(JOBS), ...c.list(PODS)]).toEqual([])
  })

  it('fails at its active deadline', () => {
    const pod = template('sleep', { restartPolicy: 'Never' })
    const { c, job } = run({ activeDeadlineSeconds: 10, template: pod })
    expect(condition(job, 'Failed')?.reason).toBe('DeadlineExceeded')
    expect(c.list(PODS)).toHaveLength(0)
  })
})

describe('PodDisruptionBudget (CM10)', () => {
  it('allows only as many disruptions as maxUnavailable permits', () => {
    const c = controllerFixture()
    c.create(PODDISRUPTIONBUDGETS, 'b', {
      maxUnavailable: '50%',
      selector: { matchLabels: labels },
    })
    const selector = { matchLabels: labels }
    c.create(DEPLOYMENTS, 'x', { replicas: 3, selector, template: template('a') })
    c.until(() => c.get(PODDISRUPTIONBUDGETS, 'b').status?.currentHealthy === 3)
    expect(c.get(PODDISRUPTIONBUDGETS, 'b').status).toMatchObject({
      disruptionsAllowed: 2,
      desiredHealthy: 1,
      expectedPods: 3,
      conditions: [{ type: 'DisruptionAllowed', status: 'True', reason: 'SufficientPods' }],
    })
  })
})

describe('CronJob (CM7)', () => {
  it('starts one Job per minute, and keeps the last three', () => {
    const c = controllerFixture()
    const pod = template('true', { restartPolicy: 'Never' })
    c.create(CRONJOBS, 'c', { schedule: '* * * * *', jobTemplate: { spec: { template: pod } } })
    c.advance(seconds(6 * 60))
    const times = c
      .list(JOBS)
      .map(({ metadata }) => Number(metadata.name.slice(2)))
      .sort()
    expect(times).toHaveLength(3)
    expect((times[2] as number) - (times[0] as number)).toBe(2)
    expect(c.list(PODS)).toHaveLength(3)
  })
})
