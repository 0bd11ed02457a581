import { expect } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { minutes, seconds } from '../../sim/time'
import { capacityOf } from '../../ui/kinds/machine/capacity'
import { nodeOf } from '../scenario/queries'
import type { Learner } from './learner'
import type { Promises } from './promise'

const workers = ['worker-1', 'worker-2', 'worker-3']

/**
 * Returns the scheduler's message from a pod's `Unschedulable` condition. Undefined if the pod has
 * no such condition.
 */
const unschedulable = ({ status }: Pod) =>
  status.conditions?.find(({ reason }) => reason === 'Unschedulable')?.message

/** Waits until exactly one pod of an app is unschedulable, and returns the scheduler's message. */
function refusal(me: Learner, app: string): string {
  const waiting = () => me.pods(app).flatMap((pod) => unschedulable(pod) ?? [])
  me.until(`one pod of ${app} is unschedulable`, () => waiting().length === 1)
  return waiting()[0]!
}

export const scheduling: Promises = {
  requests(me) {
    me.ready('filler', 6)
    for (const worker of workers) {
      const here = me.pods('filler').filter((pod) => nodeOf(pod) === worker)
      expect(capacityOf(me.node(worker), here)).toMatchObject({
        cpuMilli: 2_000,
        cpuMilliTotal: 4_000,
      })
    }
  },

  'too-big'(me) {
    const why = refusal(me, 'big')
    expect(why).toMatch(
      /^0\/4 nodes are available: 1 node\(s\) had untolerated taint\(s\), 3 Insufficient cpu\./,
    )
    expect(me.told('big-')).toContain(`FailedScheduling: ${why}`)
  },

  'node-selector'(me) {
    me.ready('picky', 3)
    expect(me.nodes('picky')).toEqual(Array(3).fill('worker-2'))
    expect(me.node('worker-2').metadata.labels?.disktype).toBe('ssd')
  },

  'node-affinity'(me) {
    const zones = me.ready('local', 4).map((pod) => {
      return me.node(nodeOf(pod)).metadata.labels?.['topology.kubernetes.io/zone']
    })
    expect(zones).toEqual(Array(4).fill('b'))
  },

  'pod-affinity'(me) {
    const [database] = me.ready('database')
    const caches = me.ready('cache', 2)
    expect(caches.map(nodeOf)).toEqual(Array(2).fill(nodeOf(database!)))
  },

  'anti-affinity'(me) {
    me.ready('loner', 3)
    expect(refusal(me, 'loner')).toContain("3 node(s) didn't match pod anti-affinity rules")
    me.c.perform({ type: 'addWorker' })
    me.ready('loner', 4)
    expect(me.nodes('loner')).toEqual([...workers, 'worker-4'])
  },

  spread(me) {
    me.ready('even', 6)
    expect(me.nodes('even')).toEqual(workers.flatMap((name) => [name, name]))
  },

  taint(me) {
    me.ready('ordinary', 4)
    me.ready('research', 2)
    expect(me.nodes('ordinary')).not.toContain('worker-3')
    expect(me.nodes('research')).toEqual(['worker-3', 'worker-3'])
  },

  async priority(me) {
    me.ready('small', 9)
    await me.change('replicas: 0', 'replicas: 1')
    const [urgent] = me.ready('urgent')
    expect(urgent?.spec.priority).toBe(1000)
    expect(me.told('small-')).toMatch(
      new RegExp(`Preempted: Preempted by pod ${urgent?.metadata.uid} on node ${nodeOf(urgent!)}`),
    )
    refusal(me, 'small')
    me.wait(seconds(30))
    expect(me.pods('small').filter(isReady)).toHaveLength(8)
  },

  async gate(me) {
    me.wait(minutes(1))
    expect(me.pod('gated')?.spec.nodeName).toBeUndefined()
    expect(me.pod('gated')?.status.conditions).toMatchObject([
      {
        type: 'PodScheduled',
        reason: 'SchedulingGated',
        message: 'Scheduling is blocked due to non-empty scheduling gates',
      },
    ])
    await me.change(/ {2}schedulingGates:\n.*\n/, '')
    me.until('the pod is ready', () => isReady(me.pod('gated')!))
    expect(me.page(`http://${me.pod('gated')?.status.podIP}/`)).toContain('Welcome to nginx!')
  },
}
