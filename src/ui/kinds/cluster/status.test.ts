import { describe, expect, it } from 'vitest'
import type { LabState } from '../../../lab/state'
import { cut, lab, machine } from '../machine/lab-fixture'
import { clusterStatus, withPodTroubles } from './status'

describe('clusterStatus', () => {
  const off = { power: 'off' } as const
  const silent = { state: 'silent', since: 51_000_000, message: 'connection refused' } as const
  const masters = ['master-1', 'master-2', 'master-3']
  const members = ['etcd-1', 'etcd-2', 'etcd-3']
  const cases: { name: string; state: LabState; pattern: RegExp }[] = [
    {
      name: 'two of three masters off',
      state: lab([...masters.map((id, i) => machine(id, i > 0 ? off : {})), machine('lb-1')]),
      pattern:
        /^2 of 3 masters are off, so etcd has no quorum \(1 left, 2 needed\).* since 00:00:51/,
    },
    {
      name: 'one of three masters off and one cut off',
      state: lab([
        machine('master-1', off),
        machine('master-2', { links: cut('master-3') }),
        machine('master-3', { links: cut('master-1', 'master-2') }),
        machine('lb-1'),
      ]),
      pattern:
        /master-1 is off and master-3 is cut off, so etcd has no quorum \(1 connected, 2 needed\)/,
    },
    {
      name: 'all masters off',
      state: lab([...masters.map((id) => machine(id, off)), machine('lb-1')]),
      pattern: /All masters are off/,
    },
    {
      name: 'two of three etcd machines off',
      state: lab([machine('master-1'), ...members.map((id, i) => machine(id, i > 0 ? off : {}))]),
      pattern: /2 of 3 etcd machines are off, so etcd has no quorum \(1 left, 2 needed\)/,
    },
    {
      name: 'the balancer off',
      state: lab([...masters.map((id) => machine(id)), machine('lb-1', off)]),
      pattern: /load balancer is off/,
    },
    {
      name: 'no leader',
      state: lab(
        masters.map((id) => machine(id)),
        {
          etcd: masters.map((id) => ({
            machine: id,
            term: 3,
            role: 'candidate',
            leader: '',
            commitIndex: 1,
            appliedIndex: 1,
            revision: 1,
          })),
        },
      ),
      pattern: /electing a leader/,
    },
    {
      name: 'nothing physical',
      state: lab([...masters.map((id) => machine(id)), machine('lb-1')]),
      pattern: /connection refused/,
    },
  ]
  it.each(cases)('explains an unresponsive API server with $name', ({ state, pattern }) => {
    expect(clusterStatus({ health: silent, lab: state, nodeReady: {} }).sentence).toMatch(pattern)
  })

  const answering = { state: 'answering' } as const
  const three = masters.map((id) => machine(id))
  it.each([
    [
      'all well',
      [...three, machine('worker-1')],
      { 'worker-1': 'True' },
      'calm',
      /etcd leader: master-1\. Workers ready: 1 of 1\./,
    ],
    [
      'a master off',
      [machine('master-1'), machine('master-2'), machine('master-3', off)],
      {},
      'degraded',
      /master-3 is off\. etcd still has a quorum \(2 of 3/,
    ],
    [
      'a worker off, not missed',
      [...three, machine('worker-1', off)],
      { 'worker-1': 'True' },
      'degraded',
      /^worker-1 is off, but its Node is still Ready\.$/,
    ],
    [
      'a worker off and missed',
      [...three, machine('worker-1', off)],
      { 'worker-1': 'Unknown' },
      'degraded',
      /NotReady/,
    ],
    [
      'a worker on and not Ready',
      [...three, machine('worker-1')],
      { 'worker-1': 'False' },
      'degraded',
      /worker-1 is NotReady/,
    ],
    [
      'a worker that joins',
      [...three, machine('worker-1')],
      { 'worker-1': 'Joining' },
      'degraded',
      /^worker-1 is starting\.$/,
    ],
    [
      'many machines at once',
      [...three, ...['a', 'b', 'c'].map((id) => machine(`worker-${id}`))],
      { 'master-1': 'Joining', 'worker-a': 'Joining', 'worker-b': 'Joining', 'master-2': 'False' },
      'degraded',
      /^4 machines are starting\. worker-c has no Node yet\.$/,
    ],
    [
      'a master that comes back',
      [machine('master-1'), machine('master-2'), machine('master-3', { power: 'booting' })],
      {},
      'degraded',
      /^master-3 is starting\.$/,
    ],
    [
      'a leader that no other master reaches',
      [
        machine('master-1', { links: cut('master-2', 'master-3') }),
        machine('master-2', { links: cut('master-1') }),
        machine('master-3', { links: cut('master-1') }),
      ],
      {},
      'degraded',
      /^master-1 is cut off\. etcd is electing a new leader \(2 of 3 members are connected\)\.$/,
    ],
    [
      'a Node whose machine was taken away',
      [...three, machine('worker-1')],
      { 'worker-1': 'True', 'worker-2': 'True' },
      'degraded',
      /^Node worker-2 has no machine anymore\.$/,
    ],
    [
      'one wire cut one way',
      [machine('master-1', { links: cut('master-2') }), machine('master-2'), machine('master-3')],
      {},
      'degraded',
      /^The connection from master-1 to master-2 is cut\.$/,
    ],
    [
      'one wire cut both ways',
      [
        machine('master-1', { links: cut('master-2') }),
        machine('master-2', { links: cut('master-1') }),
        machine('master-3'),
      ],
      {},
      'degraded',
      /^The connection between master-1 and master-2 is cut\.$/,
    ],
  ] as const)('summarizes a cluster with %s', (_, machines, nodeReady, tone, pattern) => {
    const status = clusterStatus({ health: answering, lab: lab(machines), nodeReady })
    expect(status.tone).toBe(tone)
    expect(status.sentence).toMatch(pattern)
  })
})

it.each([
  [1, 'all', 'worker-1 is off. Its pods will be replaced on other workers'],
  [1, 'some', 'worker-1 is off. Some of its pods will be replaced on other workers'],
  [1, 'none', 'worker-1 is off. Its pods will be evicted'],
  [2, 'all', 'are off. Their pods will be replaced on other workers'],
  [3, 'all', 'are off. Their pods will be evicted'],
] as const)(
  'forecasts for %i of 3 workers off, with %s pods replaceable',
  (off, replaced, text) => {
    const workers = [1, 2, 3].map((n) => machine(`worker-${n}`, n <= off ? { power: 'off' } : {}))
    const { sentence } = clusterStatus({
      health: { state: 'answering' },
      lab: lab([machine('master-1'), ...workers]),
      nodeReady: Object.fromEntries(
        workers.map(({ id, power }) => [id, power === 'on' ? 'True' : 'Unknown']),
      ),
      eviction: { at: 402_000_000, replaced },
    })
    expect(sentence).toContain(`${text} starting at 00:06:42.`)
  },
)

describe('withPodTroubles', () => {
  const calm = { tone: 'calm', sentence: 'All is in order.' } as const
  const none = { failing: 0, failed: 0, waiting: 0 }
  it.each([
    [none, 'All is in order.'],
    [
      { failing: 2, failed: 0, waiting: 1 },
      '2 pods keep failing and 1 pod is Pending. Click one to see why.',
    ],
  ])('%j: %s', (troubles, sentence) => {
    expect(withPodTroubles(calm, troubles).sentence).toBe(sentence)
  })

  it('keeps the status when machines have problems of their own', () => {
    const lost = { tone: 'degraded', sentence: 'worker-1 is off.' } as const
    expect(withPodTroubles(lost, { ...none, failing: 1 })).toBe(lost)
  })
})

it('names a stopped component, and not its machine as healthy or starting', () => {
  const stopped = (name: string) => ({ processes: [{ name, state: 'crashed' as const }] })
  const status = clusterStatus({
    health: { state: 'answering' },
    lab: lab([
      machine('master-1', stopped('kube-apiserver')),
      machine('worker-1', stopped('kubelet')),
    ]),
    nodeReady: { 'master-1': 'Unknown', 'worker-1': 'True' },
  })
  expect(status.sentence).toBe(
    "The API server isn't running on master-1. The kubelet isn't running on worker-1.",
  )
})
