import { beforeEach, describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import type { EtcdState, MachineState } from '#engine/lab/state'
import type { Page } from '../../session/owners/page'
import { pageFixture } from '../../session/owners/session-fixture'
import { spoilersOf } from '../../session/teaching/spoilers'
import { etcdMismatch, quorumSentence, quorumText } from '../machine/etcd'
import { machineMismatch } from '../machine/mismatch'
import type { MachineView } from '../machine/state'
import { podMismatch } from '../pod/mismatch'
import { serviceMismatch } from '../service/mismatch'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const pod = {
  metadata: { name: 'web-1' },
  spec: { nodeName: 'w', containers: [{ name: 'c' }] },
  status: {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'True' }],
    containerStatuses: [{ name: 'c', restartCount: 0, ready: true, state: { running: {} } }],
  },
} as unknown as Pod
const deleted = { ...pod, metadata: { ...pod.metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } }

function machine(power: MachineState['power'], id = 'w'): MachineState {
  return { id, role: 'worker', power, links: [] } as unknown as MachineState
}

const onWorker: PodInspection = { kind: 'pod', machine: 'w', containers: [] }
const onNoMachine: PodInspection = { kind: 'pod', containers: [] }

describe('mismatches between reported and actual state', () => {
  const on = machine('on')
  const cases: readonly [string, Parameters<typeof podMismatch>[0], RegExp | undefined][] = [
    [
      'in order',
      { pod, gone: false, nodeReady: 'True', machine: on, inspection: onWorker },
      undefined,
    ],
    [
      'on a dead machine',
      { pod, gone: false, nodeReady: 'True', machine: machine('off') },
      /w is off/,
    ],
    [
      'said to run, nowhere',
      { pod, gone: false, nodeReady: 'True', machine: on, inspection: onNoMachine },
      /no containers on any machine/,
    ],
    [
      'unknown, running',
      { pod, gone: false, nodeReady: 'Unknown', machine: on, inspection: onWorker },
      /still runs on w/,
    ],
    [
      'deleted, still running',
      { pod: deleted, gone: false, nodeReady: 'Unknown', machine: on, inspection: onWorker },
      /still runs on w/,
    ],
    [
      'forgotten, still running',
      { pod, gone: true, machine: on, inspection: onWorker },
      /still run on w/,
    ],
    ['gone for good', { pod, gone: true, machine: on, inspection: onNoMachine }, undefined],
  ]
  it.each(cases)('are detected for a pod: %s', (_what, facts, expected) => {
    const mismatch = podMismatch(facts)
    if (expected) expect(mismatch?.actual).toMatch(expected)
    else expect(mismatch).toBeUndefined()
  })

  it('are detected for a machine that is off but Ready, or on but NotReady', () => {
    const view = (physical: string, ready: string) =>
      ({ physical, ready, disagreement: { word: '', sentence: '' } }) as MachineView
    expect(machineMismatch('w', view('off', 'True'), 61_000_000)).toEqual({
      reported: 'Node w is Ready.',
      actual: 'w has been off since 00:01:01, so nothing runs on it.',
    })
    expect(machineMismatch('w', view('on', 'Unknown'), 0)?.actual).toMatch(/w is on/)
  })

  it('are detected for a deposed etcd leader that still acts as the leader', () => {
    const member = (id: string, role: string, term: number) =>
      ({ machine: id, role, term }) as unknown as EtcdState
    const old = member('a', 'leader', 2)
    expect(etcdMismatch(old, [old, member('b', 'leader', 3)])?.actual).toMatch(
      /still acts as the leader/,
    )
    expect(etcdMismatch(old, [old, member('b', 'follower', 2)])).toBeUndefined()
  })

  it('are detected for a Service with an endpoint on a powered-off machine', () => {
    const endpoint = (node: string) => ({
      pod: 'a/b',
      address: '1',
      node,
      ready: true,
      serving: true,
      terminating: false,
    })
    const machines = [machine('off'), machine('on', 'v')]
    expect(serviceMismatch([endpoint('w'), endpoint('v')], machines)).toEqual({
      reported: '2 endpoints are ready.',
      actual: '1 of them is on w, which is off. Requests to it fail.',
    })
    expect(serviceMismatch([endpoint('v')], machines)).toBeUndefined()
  })
})

describe('quorum descriptions', () => {
  it.each([
    [1, '1 member, quorum 1, tolerates no failure'],
    [3, '3 members, quorum 2, tolerates 1 failure'],
    [4, '4 members, quorum 3, tolerates 1 failure'],
    [7, '7 members, quorum 4, tolerates 3 failures'],
  ])('give the quorum and failure tolerance of %i members', (members, text) =>
    expect(quorumText(spoilersOf(page), members, 'member')).toBe(text),
  )

  it('state how many more members can fail', () => {
    expect(quorumSentence(3, 3)).toBe('3 of 3 members are connected. 1 more can fail.')
    expect(quorumSentence(3, 2)).toBe(
      '2 of 3 members are connected. If another one fails, nothing can be written.',
    )
    expect(quorumSentence(3, 1)).toBe(
      '1 of 3 members is left. Without a quorum, nothing can be written.',
    )
  })
})
