import { describe, expect, it } from 'vitest'
import type { Pod } from '../../../api/generated/core-v1'
import { formatTime } from '../../../api/machinery/time'
import { minutes, seconds } from '../../../sim/time'
import {
  type AutoscaledWorkload,
  averageValueReplicas,
  type Calculation,
  sharedValueReplicas,
  totalValueReplicas,
  utilizationReplicas,
} from './replica-calculator'

const now = minutes(60)

/** A pod that requests 100m. `usage` is its CPU sample in millicores, or undefined for none. */
interface PodState {
  readonly usage?: number
  readonly phase?: string
  readonly isReady?: boolean
  /** Seconds since the pod started, and since its Ready condition changed. */
  readonly age?: number
  readonly readyAge?: number
  readonly spec?: object
}

function podOf(state: PodState, index: number): Pod {
  const { phase = 'Running', isReady = true, age = 1000, readyAge = age } = state
  const ago = (time: number) => formatTime(now - seconds(time))
  const ready = { type: 'Ready', status: isReady ? 'True' : 'False' }
  return {
    metadata: { name: `p${index}` },
    spec: {
      containers: [{ name: 'app', resources: { requests: { cpu: '100m' } } }],
      ...state.spec,
    },
    status: {
      phase,
      startTime: ago(age),
      conditions: [{ ...ready, lastTransitionTime: ago(readyAge) }],
    },
  }
}

function setUp(
  states: readonly (number | PodState)[],
  overrides: Partial<AutoscaledWorkload> = {},
) {
  const all = states.map((state) => (typeof state === 'number' ? { usage: state } : state))
  const workload: AutoscaledWorkload = {
    pods: all.map(podOf),
    specReplicas: all.length,
    statusReplicas: all.length,
    tolerances: { scaleDown: 0.1, scaleUp: 0.1 },
    now,
    cpuInitializationPeriod: minutes(5),
    initialReadinessDelay: seconds(30),
    ...overrides,
  }
  const windowStart = now - seconds(15)
  const samples = new Map(
    all.flatMap(({ usage: value }, index) =>
      value === undefined ? [] : [[`p${index}`, { value, windowStart }] as const],
    ),
  )
  return [workload, samples] as const
}

const outcome = (result: Calculation) => (typeof result === 'string' ? result : result.replicas)
const halfOfRequests = { resource: 'cpu', percent: 50 }
const sidecar = { initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] }

describe('utilizationReplicas, for a target of 50 %', () => {
  it.each<[string, (number | PodState)[], number | string]>([
    ['scales up in proportion', [100, 150], 5],
    ['scales down in proportion', [10, 10, 10, 20], 1],
    ['ignores a deviation of 10 %', [55, 55], 2],
    ['follows a deviation of 12 %', [56, 56], 3],
    ['counts pending pods as idle on the way up', [200, { phase: 'Pending' }], 4],
    ['keeps the size if that reverses the direction', [60, {}, {}], 3],
    ['counts pods without metrics as fully used on the way down', [0, 0, 0, {}], 2],
    ['ignores pending pods on the way down', [10, 10, { phase: 'Pending' }], 1],
    ['ignores failed pods', [50, { usage: 900, phase: 'Failed' }], 2],
    ['ignores a sample from before a new pod was ready', [50, { usage: 900, age: 10 }], 2],
    ['ignores a pod that was never ready', [50, { usage: 900, isReady: false }], 2],
    [
      'counts a pod that became unready later',
      [50, { usage: 150, isReady: false, readyAge: 5 }],
      4,
    ],
    [
      'uses pod-level requests',
      [{ usage: 400, spec: { resources: { requests: { cpu: '400m' } } } }],
      2,
    ],
    ['needs pods', [], 'no pods returned by selector while calculating replica count'],
    ['needs a sample', [{}], 'did not receive metrics for targeted pods (pods might be unready)'],
    [
      'needs requests',
      [{ usage: 1, spec: sidecar }],
      'missing request for cpu in container proxy of Pod p0',
    ],
  ])('%s', (_, pods, expected) => {
    expect(outcome(utilizationReplicas(...setUp(pods), halfOfRequests))).toBe(expected)
  })

  it('has a tolerance for each direction', () => {
    const tolerances = { scaleDown: 0.5, scaleUp: 0.01 }
    const replicas = (usage: number) =>
      outcome(utilizationReplicas(...setUp([usage, usage, usage], { tolerances }), halfOfRequests))
    expect([26, 24, 51].map(replicas)).toEqual([3, 2, 4])
  })

  it("needs only the named container's request", () => {
    const replicas = (container: string) =>
      outcome(
        utilizationReplicas(...setUp([{ usage: 100, spec: sidecar }]), {
          ...halfOfRequests,
          container,
        }),
      )
    expect(['app', 'db'].map(replicas)).toEqual([2, 'container db not found in Pod p0'])
  })
})

it('averageValueReplicas assumes the target for a pod without metrics on the way down', () => {
  const target = { resource: 'memory', value: 100 }
  expect(averageValueReplicas(...setUp([10, 10, 10, {}]), target)).toMatchObject({
    replicas: 2,
    value: 10,
    unmeasuredPods: 1,
  })
})

it('scales the ready pods by a total value, and divides a shared value', () => {
  const [workload] = setUp([{}, {}, { isReady: false }])
  expect(outcome(totalValueReplicas(workload, 300, 100))).toBe(6)
  expect(sharedValueReplicas(workload, 450, 100)).toMatchObject({ replicas: 5, value: 150 })
  expect(sharedValueReplicas(workload, 320, 100).replicas).toBe(3)
})
