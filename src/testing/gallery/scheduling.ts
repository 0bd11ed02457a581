import { expect } from 'vitest'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { minutes, seconds } from '../../sim/time'
import { capacityOf } from '../../ui/kinds/machine/capacity'
import { nodeOf } from '../scenario/queries'
import type { ExampleChecks } from './example-checks'
import type { Learner } from './learner'

const workers = ['worker-1', 'worker-2', 'worker-3']

/**
 * Returns the scheduler's message from a pod's `Unschedulable` condition. Undefined if the pod has
 * no such condition.
 */
const unschedulableMessage = ({ status }: Pod) =>
  status.conditions?.find(({ reason }) => reason === 'Unschedulable')?.message

/** Waits until exactly one pod of an app is unschedulable, and returns the scheduler's message. */
function waitForUnschedulable(learner: Learner, app: string): string {
  const messages = () => learner.pods(app).flatMap((pod) => unschedulableMessage(pod) ?? [])
  learner.until(`one pod of ${app} is unschedulable`, () => messages().length === 1)
  return messages()[0]!
}

export const scheduling: ExampleChecks = {
  requests(learner) {
    learner.waitForReady('filler', 6)
    for (const worker of workers) {
      const podsOnWorker = learner.pods('filler').filter((pod) => nodeOf(pod) === worker)
      expect(capacityOf(learner.node(worker), podsOnWorker)).toMatchObject({
        cpuMilli: 2_000,
        cpuMilliTotal: 4_000,
      })
    }
  },

  'too-big'(learner) {
    const message = waitForUnschedulable(learner, 'big')
    expect(message).toMatch(
      /^0\/4 nodes are available: 1 node\(s\) had untolerated taint\(s\), 3 Insufficient cpu\./,
    )
    expect(learner.eventLog('big-')).toContain(`FailedScheduling: ${message}`)
  },

  'node-selector'(learner) {
    learner.waitForReady('picky', 3)
    expect(learner.nodes('picky')).toEqual(Array(3).fill('worker-2'))
    expect(learner.node('worker-2').metadata.labels?.disktype).toBe('ssd')
  },

  'node-affinity'(learner) {
    const zones = learner.waitForReady('local', 4).map((pod) => {
      return learner.node(nodeOf(pod)).metadata.labels?.['topology.kubernetes.io/zone']
    })
    expect(zones).toEqual(Array(4).fill('b'))
  },

  'pod-affinity'(learner) {
    const [database] = learner.waitForReady('database')
    const caches = learner.waitForReady('cache', 2)
    expect(caches.map(nodeOf)).toEqual(Array(2).fill(nodeOf(database!)))
  },

  'anti-affinity'(learner) {
    learner.waitForReady('loner', 3)
    expect(waitForUnschedulable(learner, 'loner')).toContain(
      "3 node(s) didn't match pod anti-affinity rules",
    )
    learner.scenario.perform({ type: 'addWorker' })
    learner.waitForReady('loner', 4)
    expect(learner.nodes('loner')).toEqual([...workers, 'worker-4'])
  },

  spread(learner) {
    learner.waitForReady('even', 6)
    expect(learner.nodes('even')).toEqual(workers.flatMap((name) => [name, name]))
  },

  taint(learner) {
    learner.waitForReady('ordinary', 4)
    learner.waitForReady('research', 2)
    expect(learner.nodes('ordinary')).not.toContain('worker-3')
    expect(learner.nodes('research')).toEqual(['worker-3', 'worker-3'])
  },

  async priority(learner) {
    learner.waitForReady('small', 9)
    await learner.editManifest('replicas: 0', 'replicas: 1')
    const [urgent] = learner.waitForReady('urgent')
    expect(urgent?.spec.priority).toBe(1000)
    expect(learner.eventLog('small-')).toMatch(
      new RegExp(`Preempted: Preempted by pod ${urgent?.metadata.uid} on node ${nodeOf(urgent!)}`),
    )
    waitForUnschedulable(learner, 'small')
    learner.wait(seconds(30))
    expect(learner.pods('small').filter(isReady)).toHaveLength(8)
  },

  async gate(learner) {
    learner.wait(minutes(1))
    expect(learner.pod('gated')?.spec.nodeName).toBeUndefined()
    expect(learner.pod('gated')?.status.conditions).toMatchObject([
      {
        type: 'PodScheduled',
        reason: 'SchedulingGated',
        message: 'Scheduling is blocked due to non-empty scheduling gates',
      },
    ])
    await learner.editManifest(/ {2}schedulingGates:\n.*\n/, '')
    learner.until('the pod is ready', () => isReady(learner.pod('gated')!))
    expect(learner.fetchBody(`http://${learner.pod('gated')?.status.podIP}/`)).toContain(
      'Welcome to nginx!',
    )
  },
}
