import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { pod as kind } from './pod'
import { podView } from './state'

const running = { running: { startedAt: '2026-01-01T00:00:00Z' } }
const waiting = { waiting: { reason: 'PodInitializing' } }
const done = { terminated: { exitCode: 0, reason: 'Completed' } }
const failed = { terminated: { exitCode: 1, reason: 'Error' } }

interface Init {
  readonly state: object
  readonly started?: boolean
  readonly ready?: boolean
  readonly sidecar?: boolean
  readonly restartCount?: number
}

function pod(inits: readonly Init[], main: object = { state: waiting }, initialized = false): Pod {
  const name = (index: number) => `init-${index}`
  return {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      nodeName: 'worker-1',
      containers: [{ name: 'main' }],
      initContainers: inits.map(({ sidecar }, index) => ({
        name: name(index),
        restartPolicy: sidecar ? 'Always' : undefined,
      })),
    },
    status: {
      phase: initialized ? 'Running' : 'Pending',
      startTime: '2026-01-01T00:00:00Z',
      conditions: [
        { type: 'Initialized', status: initialized ? 'True' : 'False' },
        { type: 'Ready', status: 'False' },
      ],
      initContainerStatuses: inits.map((init, index) => ({
        restartCount: 0,
        ...init,
        name: name(index),
      })),
      containerStatuses: [{ name: 'main', restartCount: 0, ...main }],
    },
  } as unknown as Pod
}

const sidecar = { state: running, started: true, ready: true, sidecar: true }
const up = { state: running, started: true, ready: true }

describe('a pod with init containers', () => {
  // The expected values are the STATUS and RESTARTS columns of `kubectl get pods`.
  it.each([
    ['the first starts', pod([{ state: waiting }, { state: waiting }]), 'Init:0/2', 0],
    ['the first runs', pod([{ state: running, started: true }, { state: waiting }]), 'Init:0/2', 0],
    ['the second runs', pod([{ state: done }, { state: running, started: true }]), 'Init:1/2', 0],
    ['all have succeeded', pod([{ state: done }, { state: done }]), 'PodInitializing', 0],
    ['one has failed', pod([{ state: failed }]), 'Init:Error', 0],
    [
      'one keeps failing',
      pod([{ state: { waiting: { reason: 'CrashLoopBackOff' } }, restartCount: 3 }]),
      'Init:CrashLoopBackOff',
      3,
    ],
    ['a sidecar starts', pod([{ ...sidecar, started: false }, { state: waiting }]), 'Init:0/2', 0],
    ['the one behind a sidecar runs', pod([sidecar, { state: running }]), 'Init:1/2', 0],
    [
      'it runs, after restarts of both',
      pod(
        [
          { ...sidecar, restartCount: 2 },
          { state: done, restartCount: 5 },
        ],
        up,
        true,
      ),
      'Running',
      2,
    ],
    [
      'its own container fails beside a sidecar that has stopped',
      pod(
        [{ state: failed, sidecar: true }],
        { state: { waiting: { reason: 'CrashLoopBackOff' } }, restartCount: 1 },
        true,
      ),
      'CrashLoopBackOff',
      1,
    ],
  ])("has kubectl's status and restart count while %s", (_, pod, word, restarts) => {
    const view = podView(pod, { nodeReady: 'True' })
    expect([view.word, view.restarts]).toEqual([word, restarts])
  })

  it('counts sidecars as ready containers, but no other init containers', () => {
    const one = pod([{ state: done }, { ...sidecar, ready: false }], up, true)
    expect(podView(one, { nodeReady: 'True' }).sentence).toMatch(/1 of 2 containers ready/)
    expect(kind.comparison(one)).toContainEqual(
      expect.objectContaining({
        label: 'Ready containers',
        desired: '2',
        observed: '1',
        matches: false,
      }),
    )
  })
})
