import { describe, expect, it } from 'vitest'
import type { Node } from '#engine/api/generated/core-v1'
import type { MachineState } from '#engine/lab/state'
import { cut, machine } from './lab-fixture'
import { reachOf } from './reach'
import { machineView } from './state'

const node = (status: string): Node => ({
  metadata: { name: 'worker-1' },
  spec: {},
  status: { conditions: [{ type: 'Ready', status }] },
})

describe('machineView', () => {
  const cases: {
    name: string
    machine: MachineState
    status: string
    physical: string
    word?: string
  }[] = [
    { name: 'on and Ready', machine: machine('worker-1'), status: 'True', physical: 'on' },
    {
      name: 'off and still Ready',
      machine: machine('worker-1', { power: 'off' }),
      status: 'True',
      physical: 'off',
      word: 'physically off',
    },
    {
      name: 'off and NotReady',
      machine: machine('worker-1', { power: 'off' }),
      status: 'Unknown',
      physical: 'off',
    },
    {
      name: 'cut off and still Ready',
      machine: machine('worker-1', { links: cut('master-1', 'lb-1') }),
      status: 'True',
      physical: 'cut-off',
      word: 'cut off',
    },
    {
      name: 'cut off and NotReady',
      machine: machine('worker-1', { links: cut('master-1', 'lb-1') }),
      status: 'Unknown',
      physical: 'cut-off',
      word: 'cut off',
    },
    {
      name: 'with one link cut',
      machine: machine('worker-1', { links: cut('lb-1') }),
      status: 'True',
      physical: 'on',
    },
    {
      name: 'on without heartbeats',
      machine: machine('worker-1'),
      status: 'Unknown',
      physical: 'on',
      word: 'powered on',
    },
  ]
  it.each(cases)(
    'reports the actual state and any disagreement with the API for a machine $name',
    ({ machine: m, status, physical, word }) => {
      const view = machineView(m, node(status), [m, machine('master-1'), machine('lb-1')])
      const label = [view.disagreement?.qualifier, view.disagreement?.word].join(' ').trim()
      expect([view.physical, label || undefined]).toEqual([physical, word])
    },
  )

  it('explains why a Ready Node gets no pods until the cloud provider initializes it', () => {
    const taints = [{ key: 'node.cloudprovider.kubernetes.io/uninitialized', effect: 'NoSchedule' }]
    const m = machine('worker-1')
    const { readyWord, sentence } = machineView(m, { ...node('True'), spec: { taints } }, [m])
    expect(readyWord).toBe('Ready')
    expect(sentence).toMatch("provider hasn't initialized it, so it gets no pods yet")
  })

  it('distinguishes a Node that has never been Ready from one that no longer is', () => {
    const isJoining = (status: string, since: string) => {
      const conditions = [{ type: 'Ready', status, lastTransitionTime: `2026-01-01T${since}Z` }]
      const metadata = { name: 'worker-1', creationTimestamp: '2026-01-01T10:00:00Z' }
      const m = machine('worker-1')
      return machineView(m, { metadata, spec: {}, status: { conditions } }, [m]).isJoining
    }
    expect(isJoining('False', '10:00:01')).toBe(true)
    expect(isJoining('False', '10:05:00')).toBe(false)
    expect(isJoining('True', '10:00:01')).toBe(false)
    const balancer = machine('lb-1')
    expect(machineView(balancer, undefined, [balancer]).isJoining).toBe(false)
  })

  it('expects no Node for a hosted master', () => {
    const processes = [{ name: 'kubelet', state: 'running' }] as MachineState['processes']
    const wordOf = (m: MachineState) => machineView(m, undefined, [m]).readyWord
    expect(wordOf(machine('master-1'))).toBe('hosted')
    expect(wordOf(machine('master-1', { processes }))).toBe('No Node yet')
  })
})

describe('reachOf', () => {
  const links = (...to: readonly string[]) => ({ links: cut(...to) })
  const peersCut = [
    machine('master-1', links('master-3')),
    machine('master-2', links('master-3')),
    machine('master-3', links('master-1', 'master-2')),
    machine('worker-1'),
  ]
  const allCut = [
    machine('master-1', links('worker-1')),
    machine('lb-1', links('worker-1')),
    machine('worker-1', links('master-1', 'lb-1')),
  ]
  const inboundCut = [
    machine('master-1', links('worker-1')),
    machine('lb-1', links('worker-1')),
    machine('worker-1'),
  ]
  const oneCut = [
    machine('lb-1', links('master-1')),
    machine('master-1', links('lb-1')),
    machine('worker-1'),
  ]
  it.each([
    ['a master without peers', peersCut, ['all', 'all', 'no-master', 'all']],
    ['a fully isolated worker', allCut, ['all', 'all', 'nobody']],
    ['a worker with all inbound links cut', inboundCut, ['all', 'all', 'nobody']],
    ['a single link', oneCut, ['some', 'some', 'all']],
  ] as const)('attributes the cut to the right machine for %s', (_, machines, kinds) => {
    expect(machines.map((m) => reachOf(m, machines).kind)).toEqual(kinds)
  })
})

it('describes a reset machine as outside the cluster, with or without a Node', () => {
  const reset = machine('worker-1', { isReset: true })
  expect(machineView(reset, node('True'), [reset]).disagreement?.word).toBe('reset')
  expect(machineView(reset, undefined, [reset])).toMatchObject({
    readyWord: 'no Node',
    isJoining: false,
    sentence: "worker-1 is on, but was reset or never joined, so it isn't part of the cluster.",
  })
})
