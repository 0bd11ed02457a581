import { describe, expect, it } from 'vitest'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { CronJob, Job } from '#engine/api/generated/batch-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { LabState } from '#engine/lab/state'
import { timerEventText } from '../objects/object-timer'
import { podTimers } from '../pod/timers'
import { cronJob } from '../workloads/cron-job'
import { deployment } from '../workloads/deployment'
import { job } from '../workloads/job'
import { declaredEvictions } from './deadlines'

const { epochMs } = defaultSpec
const SECOND = 1_000_000

function at(seconds: number): string {
  return new Date(epochMs + seconds * 1000).toISOString().replace('.000Z', 'Z')
}

const lab = (seconds: number) => ({ time: seconds * SECOND, epochMs }) as LabState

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
      pod({
        metadata: { deletionTimestamp: at(40), deletionGracePeriodSeconds: 30 },
        status: { containerStatuses: [{ state: { running: {} } }] },
      }),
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
    const [deadline] = declaredEvictions(node, [one], epochMs)
    expect(deadline && deadline.at / SECOND).toBe(end)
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
