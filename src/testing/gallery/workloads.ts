import { expect } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { CRONJOBS, JOBS, PODDISRUPTIONBUDGETS, PODS } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'
import { availablePods, imageOf, nodeOf } from '../scenario/queries'
import { nameOf } from './learner'
import type { Promises } from './promise'

const index = 'batch.kubernetes.io/job-completion-index'
const scheduled = 'batch.kubernetes.io/cronjob-scheduled-timestamp'
const phaseOf = ({ status }: Pod) => status.phase

export const workloads: Promises = {
  'daemon-set'(me) {
    const pods = me.ready('agent', 3)
    expect(pods.map(nodeOf).sort()).toEqual(['worker-1', 'worker-2', 'worker-3'])
    me.c.perform({ type: 'addWorker' })
    const [fresh] = me.ready('agent', 4).filter((pod) => nodeOf(pod) === 'worker-4')
    expect(me.log(fresh!)).toBe('watching this node\n')
  },

  'stateful-set'(me) {
    const held = me.c.always('each pod starts after its predecessor is ready', () => {
      return [1, 2].every((n) => !me.pod(`db-${n}`) || isReady(me.pod(`db-${n - 1}`)!))
    })
    expect(me.ready('db', 3).map(nameOf)).toEqual(['db-0', 'db-1', 'db-2'])
    held()
    const before = me.pod('db-1')?.metadata.uid
    me.delete('db-1')
    me.until('db-1 is recreated', () => ![before, undefined].includes(me.pod('db-1')?.metadata.uid))
    expect(me.ready('db', 3).map(nameOf)).toEqual(['db-0', 'db-1', 'db-2'])
    me.served('db', 3)
    expect(me.print('db-0', 'redis-cli -h db-1.db ping')).toBe('PONG\n')
  },

  job(me) {
    const held = me.c.always('at most two pods run', () => {
      return me.pods('count').filter((pod) => phaseOf(pod) === 'Running').length <= 2
    })
    me.until('the Job is complete', () => me.row(JOBS, 'count').COMPLETIONS === '6/6')
    held()
    me.wait(minutes(5))
    expect(me.pods('count').map((pod) => me.log(pod))).toEqual(Array(6).fill('counting\ndone\n'))
    me.remove(JOBS, 'count')
    me.until('the pods of the Job are deleted', () => me.pods('count').length === 0)
  },

  'failing-job'(me) {
    me.until('the Job fails', () => me.row(JOBS, 'hopeless').STATUS === 'Failed', minutes(10))
    expect(me.get(JOBS, 'hopeless').status.conditions).toContainEqual(
      expect.objectContaining({
        type: 'Failed',
        reason: 'BackoffLimitExceeded',
        message: 'Job has reached the specified backoff limit',
      }),
    )
    expect(me.pods('hopeless').map(phaseOf)).toEqual(Array(3).fill('Failed'))
  },

  'indexed-job'(me) {
    me.until('the Job is complete', () => me.get(JOBS, 'parts').status.succeeded === 4)
    const said = me.pods('parts').map((pod) => {
      const number = pod.metadata.annotations?.[index]
      expect(nameOf(pod)).toMatch(new RegExp(`^parts-${number}-`))
      return me.log(pod)
    })
    expect(said.toSorted()).toEqual([0, 1, 2, 3].map((number) => `part ${number}\n`))
  },

  'cron-job'(me) {
    me.wait(minutes(6))
    expect(me.row(CRONJOBS, 'tick')['LAST SCHEDULE']).not.toBe('<none>')
    const done = me.c.list(JOBS, 'default').filter(({ status }) => status.succeeded === 1)
    expect(done).toHaveLength(3)
    const times = me
      .pods('tick')
      .filter((pod) => phaseOf(pod) === 'Succeeded')
      .map((pod) => me.log(pod))
    const minute = times.map((text) => Number(/ 00:(\d\d):0\d UTC 2026/.exec(text)?.[1])).sort()
    expect(minute.map((at) => at - minute[0]!)).toEqual([0, 1, 2])
  },

  pdb(me) {
    me.served('guarded', 6)
    me.until(
      'one disruption is allowed',
      () => me.row(PODDISRUPTIONBUDGETS, 'guarded')['ALLOWED DISRUPTIONS'] === '1',
    )
    const held = me.c.always(
      'five pods are available',
      () => availablePods(me.c, 'guarded').length >= 5,
    )
    // CoreDNS pods use some workers' capacity, so the spread may be uneven. At least one of the
    // three workers has two or more of the six pods.
    const on = (node: string) => me.pods('guarded').filter((pod) => nodeOf(pod) === node)
    const node = ['worker-1', 'worker-2', 'worker-3'].find((name) => on(name).length > 1) ?? ''
    const [one, two] = on(node)
    expect(me.evict(one!)).toBeUndefined()
    expect(me.evict(two!)).toBe("Cannot evict pod as it would violate the pod's disruption budget.")
    me.drain(node, 'guarded')
    me.ready('guarded', 6, seconds(30))
    held()
    expect(me.nodes('guarded')).not.toContain(node)
    // Wait until every kube-proxy has removed the evicted pods from its rules.
    me.wait(seconds(3))
    me.page('http://guarded.default/')
  },
  pi(me) {
    me.until('the Job is complete', () => me.row(JOBS, 'pi').STATUS === 'Complete')
    const digits = me.log(me.pods('pi')[0]!)
    expect(digits).toMatch(/^3\.14159265358979323846\d+\n$/)
    expect(digits.trim()).toHaveLength(2001)
    expect(digits).toMatch(/5995813390478027590\d\n$/)
  },

  'job-deadline'(me) {
    const job = () => me.c.get(JOBS, 'default/endless')
    const began = me.c.now
    me.until('the Job fails', () => me.row(JOBS, 'endless').STATUS === 'Failed', minutes(1))
    expect((me.c.now - began) / seconds(1)).toBeCloseTo(21, -1)
    expect(job()?.status.conditions).toContainEqual(
      expect.objectContaining({ type: 'Failed', reason: 'DeadlineExceeded' }),
    )
    me.wait(seconds(25))
    expect(job()).toBeDefined()
    me.until('the Job is deleted', () => job() === undefined, seconds(10))
    me.until('the pods of the Job are deleted', () => me.pods('endless').length === 0, seconds(10))
  },

  'cron-forbid'(me) {
    me.wait(minutes(8))
    const starts = me.c
      .list(JOBS, 'default')
      .map(({ metadata }) => Date.parse(metadata.annotations?.[scheduled] ?? '') / 60_000)
      .toSorted()
    expect(starts.length).toBeGreaterThanOrEqual(3)
    expect(starts.map((at) => at - starts[0]!)).toEqual(starts.map((_, n) => 2 * n))
    expect(me.told('thorough')).toContain(
      'JobAlreadyActive: Not starting job because prior execution is running and concurrency policy is Forbid',
    )
    const [done] = me.pods('thorough').filter((pod) => phaseOf(pod) === 'Succeeded')
    expect(me.log(done!)).toBe('backing up\ndone\n')
  },

  'node-logs'(me) {
    const agents = me.ready('log-agent', 4)
    expect(agents.map(nodeOf).sort()).toEqual(['master-1', 'worker-1', 'worker-2', 'worker-3'])
    me.wait(seconds(1))
    for (const agent of agents) {
      const here = me.c.view(PODS).all.filter((pod) => nodeOf(pod) === nodeOf(agent))
      const listed = me.log(agent).trim().split('\n')
      expect(listed.map((line) => line.split('_').slice(0, 2).join('/')).sort()).toEqual(
        here.map((pod) => `${pod.metadata.namespace}/${nameOf(pod)}`).sort(),
      )
      const own = `/logs/default_${nameOf(agent)}_${agent.metadata.uid}/agent/0.log`
      expect(me.print(agent, `head -1 ${own}`)).toMatch(
        /^2026-01-01T00:00:\d\d\.\d{9}Z stdout F default_log-agent-/,
      )
    }
  },

  replicated(me) {
    me.ready('redis', 3)
    me.served('redis', 3)
    expect(me.print('redis-0', 'redis-cli set color green')).toBe('OK\n')
    for (const name of ['redis-1', 'redis-2']) {
      expect(me.print(name, 'redis-cli get color')).toBe('green\n')
      expect(me.print(name, 'redis-cli set color red')).toContain('READONLY')
    }
  },

  async partition(me) {
    const images = () => me.ready('shard', 3).map(imageOf)
    me.ready('shard', 3)
    await me.change('nginx:1.27', 'nginx:1.28')
    me.until(
      'shard-2 is updated',
      () => imageOf(me.pod('shard-2') ?? me.pod('shard-0')!) === 'nginx:1.28',
    )
    me.wait(minutes(2))
    expect(images()).toEqual(['nginx:1.27', 'nginx:1.27', 'nginx:1.28'])
    await me.change('partition: 2', 'partition: 0')
    me.until(
      'shard-0 is updated',
      () => imageOf(me.pod('shard-0') ?? me.pod('shard-1')!) === 'nginx:1.28',
    )
    expect(images()).toEqual(Array(3).fill('nginx:1.28'))
  },
}
