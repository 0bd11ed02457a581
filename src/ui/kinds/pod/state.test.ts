import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { nameParts, shortImages } from './names'
import { podView } from './state'
import { waitingReasons } from './waiting'

type Status = NonNullable<Pod['status']>

function pod(status: Partial<Status>, changes: { spec?: object; metadata?: object } = {}): Pod {
  return {
    metadata: { name: 'web', namespace: 'default', ...changes.metadata },
    spec: { nodeName: 'worker-1', containers: [{ name: 'main', image: 'nginx' }], ...changes.spec },
    status: status as Status,
  }
}

const container = (changes: object) => ({
  name: 'main',
  image: 'nginx',
  imageID: '',
  ready: false,
  restartCount: 0,
  ...changes,
})
const condition = (type: string, status: string, more: object = {}) => ({ type, status, ...more })

describe('podView', () => {
  const running = { running: { startedAt: '2026-01-01T00:00:00Z' } }
  const crash = {
    waiting: {
      reason: 'CrashLoopBackOff',
      message: 'back-off 1m20s restarting failed container=main',
    },
  }
  const unschedulable = condition('PodScheduled', 'False', {
    reason: 'Unschedulable',
    message: '0/6 nodes are available: 6 Insufficient cpu.',
  })
  const cases: {
    name: string
    pod: Pod
    nodeReady?: string
    state: string
    word: string
    pattern: RegExp
  }[] = [
    {
      name: 'just created',
      pod: pod({ phase: 'Pending' }, { spec: { nodeName: undefined } }),
      state: 'unscheduled',
      word: 'Pending',
      pattern: /scheduler/,
    },
    {
      name: 'that fits nowhere',
      pod: pod(
        { phase: 'Pending', conditions: [unschedulable] },
        { spec: { nodeName: undefined } },
      ),
      state: 'unscheduled',
      word: 'Unschedulable',
      pattern: /6 Insufficient cpu/,
    },
    {
      name: 'with a gate',
      pod: pod({}, { spec: { nodeName: undefined, schedulingGates: [{ name: 'g' }] } }),
      state: 'unscheduled',
      word: 'SchedulingGated',
      pattern: /gate g/,
    },
    {
      name: 'bound',
      pod: pod({ phase: 'Pending' }),
      nodeReady: 'True',
      state: 'creating',
      word: 'Scheduled',
      pattern: /worker-1/,
    },
    {
      name: 'pulling',
      pod: pod({
        phase: 'Pending',
        containerStatuses: [container({ state: { waiting: { reason: 'ContainerCreating' } } })],
      }),
      nodeReady: 'True',
      state: 'creating',
      word: 'ContainerCreating',
      pattern: /0 of 1/,
    },
    {
      name: 'running, not ready',
      pod: pod({
        phase: 'Running',
        conditions: [condition('Ready', 'False')],
        containerStatuses: [container({ state: running })],
      }),
      nodeReady: 'True',
      state: 'running',
      word: 'Running',
      pattern: /^Running, but 0 of 1 containers ready/,
    },
    {
      name: 'ready',
      pod: pod({
        phase: 'Running',
        conditions: [condition('Ready', 'True')],
        containerStatuses: [container({ state: running, ready: true })],
      }),
      nodeReady: 'True',
      state: 'ready',
      word: 'Ready',
      pattern: /Services can/,
    },
    {
      name: 'crash looping',
      pod: pod({
        phase: 'Running',
        containerStatuses: [
          container({ state: crash, restartCount: 3, lastState: { terminated: { exitCode: 1 } } }),
        ],
      }),
      nodeReady: 'True',
      state: 'backing-off',
      word: 'CrashLoopBackOff',
      pattern: /exit code 1, restarted 3 times so far.*1 min 20 s/,
    },
    {
      name: 'without its image',
      pod: pod({
        phase: 'Pending',
        containerStatuses: [container({ state: { waiting: { reason: 'ImagePullBackOff' } } })],
      }),
      nodeReady: 'True',
      state: 'backing-off',
      word: 'ImagePullBackOff',
      pattern: /can't be pulled/,
    },
    {
      name: 'being deleted',
      pod: pod(
        { phase: 'Running', containerStatuses: [container({ state: running })] },
        { metadata: { deletionTimestamp: 'x', deletionGracePeriodSeconds: 30 } },
      ),
      nodeReady: 'True',
      state: 'terminating',
      word: 'Terminating',
      pattern: /30 s/,
    },
    {
      name: 'deleted on a lost node',
      pod: pod({ phase: 'Running' }, { metadata: { deletionTimestamp: 'x' } }),
      nodeReady: 'Unknown',
      state: 'terminating',
      word: 'Terminating',
      pattern: /may still run/,
    },
    {
      name: 'on a lost node',
      pod: pod({ phase: 'Running', conditions: [condition('Ready', 'True')] }),
      nodeReady: 'Unknown',
      state: 'unknown',
      word: 'Node lost',
      pattern: /may or may not still run/,
    },
    {
      name: 'whose node is gone',
      pod: pod({ phase: 'Running' }),
      state: 'unknown',
      word: 'Node lost',
      pattern: /no longer exists/,
    },
    {
      name: 'that succeeded',
      pod: pod({ phase: 'Succeeded' }),
      nodeReady: 'True',
      state: 'succeeded',
      word: 'Succeeded',
      pattern: /succeeded/,
    },
    {
      name: 'that was evicted',
      pod: pod({
        phase: 'Failed',
        reason: 'Evicted',
        message: 'The node was low on resource: memory.',
      }),
      nodeReady: 'True',
      state: 'failed',
      word: 'Evicted',
      pattern: /low on resource/,
    },
    {
      name: 'that ran out of memory',
      pod: pod({
        phase: 'Failed',
        containerStatuses: [
          container({ state: { terminated: { exitCode: 137, reason: 'OOMKilled' } } }),
        ],
      }),
      nodeReady: 'True',
      state: 'failed',
      word: 'OOMKilled',
      pattern: /137/,
    },
  ]
  it.each(cases)('describes a pod $name', ({ pod, nodeReady, state, word, pattern }) => {
    const view = podView(pod, { nodeReady })
    expect([view.state, view.word]).toEqual([state, word])
    expect(view.sentence).toMatch(pattern)
  })
})

describe('waitingReasons', () => {
  const waits = (name: string, message: string): Pod => ({
    metadata: { namespace: 'default', name },
    spec: { containers: [] },
    status: {
      conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
    },
  })
  const cpu = waits('a', '0/6 nodes are available: 6 Insufficient cpu. preemption: 0/6 no help.')
  const taint = waits('b', '0/6 nodes are available: 6 node(s) had untolerated taint(s).')
  it.each([
    ['one reason', [cpu, cpu], undefined, '0/6 nodes are available: 6 Insufficient cpu.'],
    ['two', [cpu, taint], undefined, 'a: 0/6 nodes are available: 6 Insufficient cpu. Other pods'],
    ['two, one selected', [cpu, taint], 'default/b', 'b: 0/6 nodes are available: 6 node(s) had'],
  ] as const)('summarizes the pending pods for: %s', (_, pods, selected, text) => {
    expect(waitingReasons(pods, selected).text.startsWith(text)).toBe(true)
  })
})

describe('countdowns', () => {
  it('end at the next restart attempt', () => {
    const waiting = {
      reason: 'CrashLoopBackOff',
      message: 'back-off 1m20s restarting failed container=main',
    }
    const finishedAt = '2026-01-01T00:01:00Z'
    const status = container({
      state: { waiting },
      lastState: { terminated: { exitCode: 1, finishedAt } },
    })
    const view = podView(pod({ phase: 'Running', containerStatuses: [status] }), {
      nodeReady: 'True',
    })
    const startMs = Date.parse(finishedAt)
    expect(view.countdown).toEqual({ startMs, endMs: startMs + 80_000, label: 'Next try' })
  })

  it('end when the grace period does, if a container runs', () => {
    const metadata = { deletionTimestamp: '2026-01-01T00:01:00Z', deletionGracePeriodSeconds: 30 }
    const endMs = Date.parse(metadata.deletionTimestamp)
    expect(podView(pod({ phase: 'Pending' }, { metadata }), {}).countdown).toBeUndefined()
    const status = { phase: 'Running', containerStatuses: [container({ state: { running: {} } })] }
    const view = podView(pod(status, { metadata }), { nodeReady: 'True' })
    expect(view.countdown).toEqual({ startMs: endMs - 30_000, endMs, label: 'Killed' })
  })
})

describe('names', () => {
  it('splits off the suffix of a pod name, which is random or an ordinal', () => {
    const owned = (name: string, owner: string, hash?: string): Pod => ({
      metadata: {
        name,
        generateName: `${owner}-`,
        labels: hash ? { 'pod-template-hash': hash } : {},
        ownerReferences: [
          { apiVersion: 'v1', kind: 'ReplicaSet', name: owner, uid: '', controller: true },
        ],
      },
      spec: { containers: [] },
      status: {},
    })
    expect(nameParts(owned('web-5d8f7c9b6-x2x9k', 'web-5d8f7c9b6', '5d8f7c9b6'))).toEqual({
      head: 'web',
      tail: '…x2x9k',
    })
    expect(nameParts(owned('db-0', 'db'))).toEqual({ head: 'db', tail: '-0' })
    expect(nameParts(pod({}))).toEqual({ head: 'web', tail: '' })
  })

  it("shortens a pod's images by dropping the registry", () => {
    const running = (...images: string[]) =>
      pod({}, { spec: { containers: images.map((image) => ({ name: 'main', image })) } })
    expect(shortImages(running('docker.io/library/nginx:1.27'))).toBe('nginx:1.27')
    expect(shortImages(running('registry.k8s.io/pause:3.10@sha256:0123', 'envoy'))).toBe(
      'pause:3.10 +1',
    )
  })
})
