import { describe, expect, it } from 'vitest'
import type { Lease } from '../../../api/generated/coordination-v1'
import type { Event, Node } from '../../../api/generated/core-v1'
import type { LabState, MachineState, ProcessState } from '../../../lab/state'
import { emptyTables } from '../../session/session-fixture'
import { lab, machine } from '../machine/lab-fixture'
import { ActivityLog } from './activity-log'

const SECOND = 1_000_000
const machines = [machine('master-1'), machine('worker-1')]

function event(name: string, second: number): Event {
  const time = `1970-01-01T00:00:${String(second).padStart(2, '0')}Z` as Event['lastTimestamp']
  return {
    kind: 'Event',
    metadata: { name, namespace: 'default', uid: name },
    involvedObject: { kind: 'Pod', name: 'web', namespace: 'default' },
    message: name,
    lastTimestamp: time,
  }
}

/**
 * Creates an ActivityLog over empty tables. The returned `at` advances virtual time, applies Events
 * and lab state changes, and syncs the log.
 */
function setup(initial: Partial<LabState> = {}) {
  const tables = emptyTables()
  let state: LabState = lab(machines, { time: 0, ...initial })
  const log = new ActivityLog(tables, () => state)
  const at = (seconds: number, events: readonly Event[], changes: Partial<LabState> = {}) => {
    state = { ...state, ...changes, time: seconds * SECOND }
    for (const event of events) tables.events.put(event)
    for (const table of Object.values(tables)) table.flush()
    log.sync()
  }
  const texts = () => log.all().map(({ text }) => text)
  at(0, [])
  return { log, at, texts, tables }
}

describe('ActivityLog', () => {
  it('sorts an Event with a whole-second timestamp after the user action that caused it', () => {
    const { log, at, texts } = setup()
    at(35.4, [])
    log.recordAction({ text: 'Scaled web' })
    at(35.6, [event('Scaled down replica set', 35)])
    expect(texts().slice(1)).toEqual(['Scaled web', 'Scaled down replica set'])
  })

  it('keeps Events in time order when they arrive late or recur', () => {
    const { at, texts } = setup()
    at(3, [event('b', 2), event('a', 1)])
    at(4, [event('c', 1)])
    expect(texts().slice(1)).toEqual(['a', 'c', 'b'])
    at(5, [{ ...event('a', 5), count: 2 }])
    expect(texts().slice(1)).toEqual(['c', 'b', 'a'])
  })

  it('sorts a caption after the Events with the same timestamp', () => {
    const { at, texts } = setup()
    const off = [machines[0]!, machine('worker-1', { power: 'off', since: 7 * SECOND })]
    at(7, [event('Shutdown', 7)], { machines: off })
    expect(texts().slice(1)).toEqual(['Shutdown', 'worker-1 was powered off.'])
  })

  it('reports each machine state change once', () => {
    const { at, texts } = setup()
    const off = [machines[0]!, machine('worker-1', { power: 'off', since: 7 * SECOND })]
    at(7, [], { machines: off })
    at(8, [])
    expect(texts()).toEqual([
      'The cluster is ready: 1 master, 1 worker.',
      'worker-1 was powered off.',
    ])
  })

  it('adds no captions for a resumed run, and drops its interim captions', () => {
    const { log: before, at } = setup()
    const booting = machine('worker-1', { power: 'booting', since: 7 * SECOND })
    at(8, [], { machines: [machines[0]!, booting] })
    expect(before.captions()).toHaveLength(2)

    const tables = emptyTables()
    const log = new ActivityLog(tables, () => lab(machines, { time: 9 * SECOND }), undefined, true)
    log.restore(before.captions())
    log.sync()
    for (const table of Object.values(tables)) {
      table.retain(new Set())
      table.flush()
    }
    log.sync()
    const captions = log.all().map(({ text }) => text)
    expect(captions).toEqual(['The cluster is ready: 1 master, 1 worker.'])
  })

  it('does not report a machine as back once it is off again', () => {
    const { at, texts } = setup({ machines: [machine('master-1'), machine('master-2')] })
    const power = (second: number, ...powers: readonly MachineState['power'][]) => {
      const now = powers.map((power, index) => {
        return machine(`master-${index + 1}`, { power, since: second * SECOND })
      })
      at(second, [], { machines: now })
    }
    power(10, 'off', 'off')
    power(11, 'on', 'off')
    power(12, 'off', 'off')
    power(13, 'off', 'on')
    expect(texts().at(-1)).toBe('master-2 is on again.')
  })
})

it('does not report machines that boot with the cluster as coming back', () => {
  const starting = [machines[0]!, machine('worker-1', { power: 'booting' })]
  const { at, texts, tables } = setup({ machines: starting, activity: 'booting' })
  at(1, [], { machines: [machines[0]!, machine('worker-1', { since: SECOND })] })
  at(2, [], { activity: 'playing' })
  const now = '1970-01-01T00:00:03Z'
  tables.leases.put({
    metadata: { name: 'worker-1', namespace: 'kube-node-lease' },
    spec: { renewTime: now },
  } as Lease)
  tables.nodes.put({
    metadata: { name: 'worker-1' },
    spec: {},
    status: { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: now }] },
  } as Node)
  at(4, [])
  expect(texts()).toEqual(['The cluster is ready: 1 master, 1 worker.'])
})

describe('control plane captions', () => {
  const program = (name: string, state: ProcessState['state']) => ({ name: `pod/${name}`, state })
  const lease = (name: string, of: string) => ({ name, holder: `${of}_x`, machine: of })
  const leases = (of: string) => [lease('kube-controller-manager', of), lease('kube-scheduler', of)]
  const [first, ...others] = ['master-1', 'master-2', 'master-3'].map((id) => machine(id))

  it('report a failover to another master as one change', () => {
    const { at, texts } = setup()
    at(1, [], lab([first!, ...others], { leases: leases('master-1') }))
    const lost = lab([{ ...first!, power: 'off', since: 5 * SECOND }, ...others])
    const etcd = lost.etcd.map((member, index) => {
      return index === 1 ? { ...member, role: 'leader' as const, term: 3 } : member
    })
    at(5, [], { ...lost, etcd, leases: leases('master-1') })
    at(20, [], { leases: leases('master-2') })
    expect(texts().slice(-2)).toEqual([
      'master-1 was powered off.',
      'master-1 is off, so master-2 now leads etcd and runs the active controllers and scheduler.',
    ])
  })

  it('report a component that exits after losing its lease as a lost lease, not a crash', () => {
    const { at, texts } = setup()
    const programs = ['kube-controller-manager', 'kube-proxy']
    const run = (state: 'running' | 'crashed') => {
      const processes = programs.map((name) => program(name, state))
      return lab([{ ...first!, processes }, ...others], { leases: leases('master-1') })
    }
    at(1, [], run('running'))
    at(2, [], run('crashed'))
    expect(texts().slice(-2)).toEqual([
      'kube-proxy on master-1 crashed and is being restarted.',
      'kube-controller-manager on master-1 lost its leader lease, so it restarts.',
    ])
  })
})
