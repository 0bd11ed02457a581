import { describe, expect, it } from 'vitest'
import type { Deployment } from '../../../api/generated/apps-v1'
import type { CronJob, Job } from '../../../api/generated/batch-v1'
import type { Lease } from '../../../api/generated/coordination-v1'
import type { Node, Pod } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { defaultSpec } from '../../../lab/spec'
import type { LabState, MachineState } from '../../../lab/state'
import { ObjectTable } from '../../session/table'
import { cronJob } from '../cron-job'
import { deployment } from '../deployment'
import { job } from '../job'
import { leaderTimers, leaseTimers } from '../machine/timers'
import { timerEventText } from '../object-timer'
import { evictionTimers, podTimers, taintTimers } from '../pod/timers'

const { epochMs } = defaultSpec
const SECOND = 1_000_000

function at(seconds: number): string {
  return new Date(epochMs + seconds * 1000).toISOString().replace('.000Z', 'Z')
}

function lab(seconds: number, machines: readonly Partial<MachineState>[] = []): LabState {
  const complete = machines.map((m) => ({ power: 'on', links: [], processes: [], ...m }))
  const state = {
    time: seconds * SECOND,
    epochMs,
    speed: 1,
    activity: 'playing',
    machines: complete,
  }
  return state as unknown as LabState
}

function pod(parts: {
  readonly metadata?: object
  readonly spec?: object
  readonly status?: object
}): Pod {
  return {
    metadata: { name: 'web', namespace: 'default', ...parts.metadata },
    spec: { nodeName: 'worker-1', containers: [{ name: 'c', image: 'i' }], ...parts.spec },
    status: parts.status,
  } as unknown as Pod
}

describe('pod timers', () => {
  const context = { epochMs, nodeReady: { 'worker-1': 'True' } }

  it.each([
    [
      'a grace period, on a responsive node',
      pod({ metadata: { deletionTimestamp: at(40), deletionGracePeriodSeconds: 30 } }),
      [10, 40, 'web is killed unless it has exited'],
    ],
    [
      'a crash loop',
      pod({
        status: {
          phase: 'Running',
          containerStatuses: [
            {
              name: 'c',
              restartCount: 3,
              state: {
                waiting: {
                  reason: 'CrashLoopBackOff',
                  message: 'back-off 40s restarting failed container=c pod=web',
                },
              },
              lastState: { terminated: { exitCode: 1, finishedAt: at(100) } },
            },
          ],
        },
      }),
      [100, 140, 'the kubelet restarts web'],
    ],
    [
      'an active deadline',
      pod({ spec: { activeDeadlineSeconds: 60 }, status: { startTime: at(5), phase: 'Running' } }),
      [5, 65, 'web reaches its activeDeadlineSeconds'],
    ],
    ['nothing to wait for', pod({ status: { phase: 'Running' } }), undefined],
  ])('%s', (_name, pod, expected) => {
    const [timer] = podTimers([pod], context)
    const found = timer && [timer.startMicros / SECOND, timer.endMicros / SECOND, timer.description]
    expect(found).toEqual(expected)
  })

  const unreachable = {
    key: 'node.kubernetes.io/unreachable',
    effect: 'NoExecute',
    timeAdded: at(50),
  }
  const exists = { key: unreachable.key, operator: 'Exists', effect: 'NoExecute' }
  it.each([
    ['for a while', [{ ...exists, tolerationSeconds: 300 }], 350],
    ['for ever', [exists], undefined],
    ['not at all (immediate eviction)', [], undefined],
    ['by any key, the shortest counts', [{ operator: 'Exists', tolerationSeconds: 10 }], 60],
  ])('computes the eviction time for a taint tolerated %s', (_name, tolerations, end) => {
    const node = { metadata: { name: 'worker-1' }, spec: { taints: [unreachable] }, status: {} }
    const one = pod({ spec: { tolerations } })
    const [timer] = evictionTimers([node], new Map([['worker-1', [one]]]), epochMs)
    expect(timer && timer.endMicros / SECOND).toBe(end)
  })
})

describe('NoExecute taint timers', () => {
  const node = (status: string, taints: readonly object[] = []) =>
    ({
      metadata: { name: 'worker-1' },
      spec: { taints },
      status: { conditions: [{ type: 'Ready', status, lastTransitionTime: at(60) }] },
    }) as unknown as Node
  it.each([
    ['an unreachable node is tainted at the next monitor pass', node('Unknown'), 65],
    ['a node that reports NotReady itself has no timer', node('False'), undefined],
    [
      'an already tainted node has no timer',
      node('Unknown', [{ key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }]),
      undefined,
    ],
    ["a node's own taint doesn't count", node('Unknown', [{ key: 'x', effect: 'NoExecute' }]), 65],
  ])('%s', (_name, node, end) => {
    const [timer] = taintTimers([node], epochMs)
    expect(timer && timer.endMicros / SECOND).toBe(end)
  })

  it('predicts nothing for several unreachable nodes in one zone', () => {
    expect(taintTimers([node('Unknown'), node('Unknown')], epochMs)).toEqual([])
  })
})

describe('lease timers', () => {
  function leases(name: string, namespace: string, spec: object): ObjectTable<Lease> {
    const table = new ObjectTable<Lease>(() => undefined)
    table.put({ metadata: { name, namespace, resourceVersion: '1' }, spec } as unknown as Lease)
    table.flush()
    return table
  }

  const worker = (heartbeatAt: number) => ({
    metadata: { name: 'worker-1' },
    spec: {},
    status: { conditions: [{ type: 'Ready', status: 'True', lastHeartbeatTime: at(heartbeatAt) }] },
  })
  const node = leases('worker-1', 'kube-node-lease', { renewTime: at(100) })
  it.each([
    ['renewed in time', 108, {}, undefined],
    ['overdue', 125, {}, 150],
    ['in time, of a machine without power', 101, { power: 'off' }, 150],
    ['in time, of a machine that was cut off', 101, { links: [{ to: 'lb-1', state: 'cut' }] }, 150],
    [
      'of a machine that has lost an unrelated link',
      101,
      { links: [{ to: 'x', state: 'cut' }] },
      undefined,
    ],
  ] as const)('cover the lease of a node: %s', (_name, now, machine, end) => {
    const worker1 = { id: 'worker-1', ...machine } as Partial<MachineState>
    const state = lab(now, [worker1, { id: 'lb-1', role: 'load-balancer' }])
    const metadata = { name: 'x', resourceVersion: String(now) }
    const other = { metadata, spec: { renewTime: at(now) } }
    node.put(other as unknown as Lease)
    node.flush()
    const [timer] = leaseTimers(node, [worker(90)], state)
    expect(timer && timer.endMicros / SECOND).toBe(end)
  })

  it("count from the Node's status if it has no lease yet", () => {
    const state = lab(101, [{ id: 'worker-1', power: 'off' } as Partial<MachineState>])
    const none = leases('other', 'kube-node-lease', {})
    expect(leaseTimers(none, [worker(90)], state)[0]?.endMicros).toBe(140 * SECOND)
  })

  it.each([
    ['from the monitor pass that saw the last heartbeat', { acquireTime: at(3) }, 101, 153],
    [
      'from when a new controller manager became the leader',
      { acquireTime: at(117), renewTime: at(119) },
      120,
      167,
    ],
    [
      'from when a new controller manager can become the leader',
      { acquireTime: at(3), renewTime: at(101) },
      103,
      166,
    ],
  ])('for a node count %s', (_name, spec, now, end) => {
    const table = new ObjectTable<Lease>(() => undefined)
    const put = (name: string, namespace: string, what: object) =>
      table.put({ metadata: { name, namespace, resourceVersion: '1' }, spec: what } as never)
    const lead = { holderIdentity: 'master-1_x', renewTime: at(now), leaseDurationSeconds: 15 }
    put('worker-1', 'kube-node-lease', { renewTime: at(100) })
    put('kube-controller-manager', 'kube-system', { ...lead, ...spec })
    table.flush()
    const power = end === 166 ? 'off' : 'on'
    const state = lab(now, [
      { id: 'worker-1', power: 'off' },
      { id: 'master-1', power },
    ])
    expect(leaseTimers(table, [worker(90)], state)[0]?.endMicros).toBe(end * SECOND)
  })

  it('cover a leader that stopped renewing its lease', () => {
    const spec = { holderIdentity: 'master-1_x', renewTime: at(100), leaseDurationSeconds: 15 }
    const table = leases('kube-scheduler', 'kube-system', spec)
    const state = lab(110, [{ id: 'master-1' }])
    expect(leaderTimers(table, state)).toEqual([])
    const other = { metadata: { name: 'x', resourceVersion: '1' }, spec: { renewTime: at(110) } }
    table.put(other as unknown as Lease)
    table.flush()
    const [timer] = leaderTimers(table, state)
    expect(timer?.endMicros).toBe(115 * SECOND)
    expect(timer?.description).toBe('another kube-scheduler can become active')
  })
})

describe('workload timers', () => {
  const named = (rest: object) =>
    ({
      metadata: { name: 'x', namespace: 'default', creationTimestamp: at(0) },
      ...rest,
    }) as unknown as KubeObject
  const progressing = { type: 'Progressing', status: 'True', reason: 'ReplicaSetUpdated' }
  it.each([
    [
      'a rollout that stands still',
      deployment.timers(
        named({
          spec: {},
          status: { conditions: [{ ...progressing, lastUpdateTime: at(7) }] },
        }) as Deployment,
        lab(30),
      ),
      607,
    ],
    [
      'a rollout that has just made progress',
      deployment.timers(
        named({
          spec: {},
          status: { conditions: [{ ...progressing, lastUpdateTime: at(7) }] },
        }) as Deployment,
        lab(10),
      ),
      undefined,
    ],
    [
      'a finished rollout',
      deployment.timers(
        named({
          spec: {},
          status: {
            conditions: [
              { ...progressing, reason: 'NewReplicaSetAvailable', lastUpdateTime: at(7) },
            ],
          },
        }) as Deployment,
        lab(90),
      ),
      undefined,
    ],
    [
      'a Job with a deadline',
      job.timers(
        named({ spec: { activeDeadlineSeconds: 30 }, status: { startTime: at(4) } }) as Job,
        lab(30),
      ),
      34,
    ],
    [
      'a finished Job with a TTL',
      job.timers(
        named({
          spec: { ttlSecondsAfterFinished: 100, activeDeadlineSeconds: 30 },
          status: {
            conditions: [{ type: 'Complete', status: 'True', lastTransitionTime: at(20) }],
          },
        }) as Job,
        lab(30),
      ),
      120,
    ],
    [
      'a CronJob',
      cronJob.timers(named({ spec: { schedule: '* * * * *' } }) as CronJob, lab(61)),
      120,
    ],
    [
      'a CronJob by interval, from its creation',
      cronJob.timers(
        named({
          metadata: { name: 'web', creationTimestamp: at(10) },
          spec: { schedule: '@every 90s' },
        }) as CronJob,
        lab(61),
      ),
      100,
    ],
    [
      'a suspended CronJob',
      cronJob.timers(named({ spec: { schedule: '* * * * *', suspend: true } }) as CronJob, lab(61)),
      undefined,
    ],
  ])('%s', (_name, [timer], end) => {
    expect(timer && timer.endMicros / SECOND).toBe(end)
  })

  it('have an event description without the "unless" clause', () => {
    const stuck = named({
      spec: {},
      status: { conditions: [{ ...progressing, lastUpdateTime: at(7) }] },
    }) as Deployment
    const [timer] = deployment.timers(stuck, lab(30))
    expect(timer!.description).toBe('the rollout of x fails unless it makes progress')
    expect(timerEventText(timer!)).toBe('the rollout of x fails')
  })
})
