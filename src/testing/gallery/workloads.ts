import { expect } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { CRONJOBS, JOBS, PODDISRUPTIONBUDGETS, PODS } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'
import { availablePods, imageOf, nodeOf } from '../scenario/queries'
import type { ExampleChecks } from './example-checks'
import { nameOf } from './learner'

const completionIndexAnnotation = 'batch.kubernetes.io/job-completion-index'
const scheduledTimeAnnotation = 'batch.kubernetes.io/cronjob-scheduled-timestamp'
const phaseOf = ({ status }: Pod) => status.phase

export const workloads: ExampleChecks = {
  'daemon-set'(learner) {
    const pods = learner.waitForReady('agent', 3)
    expect(pods.map(nodeOf).sort()).toEqual(['worker-1', 'worker-2', 'worker-3'])
    learner.scenario.perform({ type: 'addWorker' })
    const [newPod] = learner.waitForReady('agent', 4).filter((pod) => nodeOf(pod) === 'worker-4')
    expect(learner.log(newPod!)).toBe('watching this node\n')
  },

  'stateful-set'(learner) {
    const endInvariant = learner.scenario.always(
      'each pod starts after its predecessor is ready',
      () => {
        return [1, 2].every((n) => !learner.pod(`db-${n}`) || isReady(learner.pod(`db-${n - 1}`)!))
      },
    )
    expect(learner.waitForReady('db', 3).map(nameOf)).toEqual(['db-0', 'db-1', 'db-2'])
    endInvariant()
    const before = learner.pod('db-1')?.metadata.uid
    learner.deletePod('db-1')
    learner.until(
      'db-1 is recreated',
      () => ![before, undefined].includes(learner.pod('db-1')?.metadata.uid),
    )
    expect(learner.waitForReady('db', 3).map(nameOf)).toEqual(['db-0', 'db-1', 'db-2'])
    learner.waitForEndpoints('db', 3)
    expect(learner.outputOf('db-0', 'redis-cli -h db-1.db ping')).toBe('PONG\n')
  },

  job(learner) {
    const endInvariant = learner.scenario.always('at most two pods run', () => {
      return learner.pods('count').filter((pod) => phaseOf(pod) === 'Running').length <= 2
    })
    learner.until('the Job is complete', () => learner.row(JOBS, 'count').COMPLETIONS === '6/6')
    endInvariant()
    learner.wait(minutes(5))
    expect(learner.pods('count').map((pod) => learner.log(pod))).toEqual(
      Array(6).fill('counting\ndone\n'),
    )
    learner.deleteObject(JOBS, 'count')
    learner.until('the pods of the Job are deleted', () => learner.pods('count').length === 0)
  },

  'failing-job'(learner) {
    learner.until(
      'the Job fails',
      () => learner.row(JOBS, 'hopeless').STATUS === 'Failed',
      minutes(10),
    )
    expect(learner.get(JOBS, 'hopeless').status.conditions).toContainEqual(
      expect.objectContaining({
        type: 'Failed',
        reason: 'BackoffLimitExceeded',
        message: 'Job has reached the specified backoff limit',
      }),
    )
    expect(learner.pods('hopeless').map(phaseOf)).toEqual(Array(3).fill('Failed'))
  },

  'indexed-job'(learner) {
    learner.until('the Job is complete', () => learner.get(JOBS, 'parts').status.succeeded === 4)
    const logs = learner.pods('parts').map((pod) => {
      const number = pod.metadata.annotations?.[completionIndexAnnotation]
      expect(nameOf(pod)).toMatch(new RegExp(`^parts-${number}-`))
      return learner.log(pod)
    })
    expect(logs.toSorted()).toEqual([0, 1, 2, 3].map((number) => `part ${number}\n`))
  },

  'cron-job'(learner) {
    learner.wait(minutes(6))
    expect(learner.row(CRONJOBS, 'tick')['LAST SCHEDULE']).not.toBe('<none>')
    const done = learner.scenario
      .list(JOBS, 'default')
      .filter(({ status }) => status.succeeded === 1)
    expect(done).toHaveLength(3)
    const times = learner
      .pods('tick')
      .filter((pod) => phaseOf(pod) === 'Succeeded')
      .map((pod) => learner.log(pod))
    const minute = times.map((text) => Number(/ 00:(\d\d):0\d UTC 2026/.exec(text)?.[1])).sort()
    expect(minute.map((at) => at - minute[0]!)).toEqual([0, 1, 2])
  },

  pdb(learner) {
    learner.waitForEndpoints('guarded', 6)
    learner.until(
      'one disruption is allowed',
      () => learner.row(PODDISRUPTIONBUDGETS, 'guarded')['ALLOWED DISRUPTIONS'] === '1',
    )
    const endInvariant = learner.scenario.always(
      'five pods are available',
      () => availablePods(learner.scenario, 'guarded').length >= 5,
    )
    // CoreDNS pods use some workers' capacity, so the spread may be uneven. At least one of the
    // three workers has two or more of the six pods.
    const podsOn = (node: string) => learner.pods('guarded').filter((pod) => nodeOf(pod) === node)
    const node = ['worker-1', 'worker-2', 'worker-3'].find((name) => podsOn(name).length > 1) ?? ''
    const [pod, two] = podsOn(node)
    expect(learner.evict(pod!)).toBeUndefined()
    expect(learner.evict(two!)).toBe(
      "Cannot evict pod as it would violate the pod's disruption budget.",
    )
    learner.drain(node, 'guarded')
    learner.waitForReady('guarded', 6, seconds(30))
    endInvariant()
    expect(learner.nodes('guarded')).not.toContain(node)
    // Wait until every kube-proxy has removed the evicted pods from its rules.
    learner.wait(seconds(3))
    learner.fetchBody('http://guarded.default/')
  },
  pi(learner) {
    learner.until('the Job is complete', () => learner.row(JOBS, 'pi').STATUS === 'Complete')
    const digits = learner.log(learner.pods('pi')[0]!)
    expect(digits).toMatch(/^3\.14159265358979323846\d+\n$/)
    expect(digits.trim()).toHaveLength(2001)
    expect(digits).toMatch(/5995813390478027590\d\n$/)
  },

  'job-deadline'(learner) {
    const job = () => learner.scenario.get(JOBS, 'default/endless')
    const startTime = learner.scenario.now
    learner.until(
      'the Job fails',
      () => learner.row(JOBS, 'endless').STATUS === 'Failed',
      minutes(1),
    )
    expect((learner.scenario.now - startTime) / seconds(1)).toBeCloseTo(21, -1)
    expect(job()?.status.conditions).toContainEqual(
      expect.objectContaining({ type: 'Failed', reason: 'DeadlineExceeded' }),
    )
    learner.wait(seconds(25))
    expect(job()).toBeDefined()
    learner.until('the Job is deleted', () => job() === undefined, seconds(10))
    learner.until(
      'the pods of the Job are deleted',
      () => learner.pods('endless').length === 0,
      seconds(10),
    )
  },

  'cron-forbid'(learner) {
    learner.wait(minutes(8))
    const starts = learner.scenario
      .list(JOBS, 'default')
      .map(
        ({ metadata }) =>
          Date.parse(metadata.annotations?.[scheduledTimeAnnotation] ?? '') / 60_000,
      )
      .toSorted()
    expect(starts.length).toBeGreaterThanOrEqual(3)
    expect(starts.map((at) => at - starts[0]!)).toEqual(starts.map((_, n) => 2 * n))
    expect(learner.eventLog('thorough')).toContain(
      'JobAlreadyActive: Not starting job because prior execution is running and concurrency policy is Forbid',
    )
    const [done] = learner.pods('thorough').filter((pod) => phaseOf(pod) === 'Succeeded')
    expect(learner.log(done!)).toBe('backing up\ndone\n')
  },

  'node-logs'(learner) {
    const agents = learner.waitForReady('log-agent', 4)
    expect(agents.map(nodeOf).sort()).toEqual(['master-1', 'worker-1', 'worker-2', 'worker-3'])
    learner.wait(seconds(1))
    for (const agent of agents) {
      const podsOnNode = learner.scenario
        .view(PODS)
        .all.filter((pod) => nodeOf(pod) === nodeOf(agent))
      const listed = learner.log(agent).trim().split('\n')
      expect(listed.map((line) => line.split('_').slice(0, 2).join('/')).sort()).toEqual(
        podsOnNode.map((pod) => `${pod.metadata.namespace}/${nameOf(pod)}`).sort(),
      )
      const ownLogFile = `/logs/default_${nameOf(agent)}_${agent.metadata.uid}/agent/0.log`
      expect(learner.outputOf(agent, `head -1 ${ownLogFile}`)).toMatch(
        /^2026-01-01T00:00:\d\d\.\d{9}Z stdout F default_log-agent-/,
      )
    }
  },

  replicated(learner) {
    learner.waitForReady('redis', 3)
    learner.waitForEndpoints('redis', 3)
    expect(learner.outputOf('redis-0', 'redis-cli set color green')).toBe('OK\n')
    for (const name of ['redis-1', 'redis-2']) {
      expect(learner.outputOf(name, 'redis-cli get color')).toBe('green\n')
      expect(learner.outputOf(name, 'redis-cli set color red')).toContain('READONLY')
    }
  },

  async partition(learner) {
    const images = () => learner.waitForReady('shard', 3).map(imageOf)
    learner.waitForReady('shard', 3)
    await learner.editManifest('nginx:1.27', 'nginx:1.28')
    learner.until(
      'shard-2 is updated',
      () => imageOf(learner.pod('shard-2') ?? learner.pod('shard-0')!) === 'nginx:1.28',
    )
    learner.wait(minutes(2))
    expect(images()).toEqual(['nginx:1.27', 'nginx:1.27', 'nginx:1.28'])
    await learner.editManifest('partition: 2', 'partition: 0')
    learner.until(
      'shard-0 is updated',
      () => imageOf(learner.pod('shard-0') ?? learner.pod('shard-1')!) === 'nginx:1.28',
    )
    expect(images()).toEqual(Array(3).fill('nginx:1.28'))
  },
}
