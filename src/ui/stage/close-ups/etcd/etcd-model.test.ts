import { beforeAll, describe, expect, it } from 'vitest'
import { memberOn } from '../../../../cluster/etcd-members'
import type { RaftInspection } from '../../../../lab/inspections/store-inspection'
import { millis, seconds } from '../../../../sim/time'
import { type Scenario, scenario } from '../../../../testing/scenario/scenario'
import { electionText, sidesOf } from './etcd-model'
import { entryState, logColumns } from './log-columns'

describe("etcd's close-up", () => {
  let c: Scenario
  beforeAll(() => {
    c = scenario({ workers: 0 })
    c.boot()
  })
  const inspect = () => c.cluster.inspect({ kind: 'raft' }) as RaftInspection
  const tallies = () =>
    sidesOf(inspect().members, c.state.machines)
      .map(({ verdict, count, counted }) => `${verdict}: ${count} ${counted}`)
      .sort()
  const write = (name: string, master: string) =>
    c.inject('lab.command', () =>
      c.cluster.type({
        session: name,
        line: `kubectl create ns ${name} -s https://${master}:6443`,
      }),
    )

  /** Returns the state of a write's entry on each member that has it. */
  function copiesOf(name: string) {
    const raft = inspect()
    const { index, term } =
      logColumns(raft, 30, 0).find(({ write }) => write?.name === name)?.write?.entry ?? {}
    return Object.fromEntries(
      raft.members.flatMap((member) =>
        member.entries
          .filter((entry) => entry.index === index && entry.term === term)
          .map((entry) => [member.machine, entryState(raft, member, entry)]),
      ),
    )
  }

  function expectEngineState() {
    const raft = inspect()
    for (const member of raft.members) {
      const real = memberOn(c.cluster.machine(member.machine))?.inspect()
      if (!real) continue
      expect(member).toMatchObject({ role: real.role, term: real.term })
      for (const { index, term } of real.logTail.filter(({ index }) =>
        raft.indexes.includes(index),
      )) {
        expect(member.entries.find((entry) => entry.index === index)?.term).toBe(term)
      }
    }
  }

  it('shows both sides of a partition, and the entry that the old leader loses', () => {
    const old = c.expectLeader()
    const [a = '', b = ''] = c.state.etcd.map(({ machine }) => machine).filter((id) => id !== old)
    c.perform({ type: 'splitNetwork', groups: [[old], [a, b]] })
    write('lost', old)
    c.advance(millis(500))
    expect(copiesOf('lost')).toEqual({ [old]: 'uncommitted' })
    c.advance(seconds(5))
    write('kept', a)
    c.advance(seconds(40))
    expectEngineState()
    expect(tallies()).toEqual(['No quorum: 1 pre-vote', 'Quorum: 2 member'])
    expect(copiesOf('lost')).toEqual({ [old]: 'conflicting' })
    expect(copiesOf('kept')).toEqual({ [a]: 'committed', [b]: 'committed' })
    c.perform({ type: 'healNetwork' })
    c.advance(seconds(10))
    expectEngineState()
    expect(copiesOf('lost')).toEqual({})
    expect(Object.keys(copiesOf('kept'))).toHaveLength(3)
  })

  it('counts pre-votes in the old term, and votes in the new one', () => {
    const old = c.expectLeader()
    const terms = () => Math.max(...c.state.etcd.map(({ term }) => term))
    const term = terms()
    const members = c.state.etcd
      .filter(({ machine }) => machine !== old)
      .map(({ machine }) => memberOn(c.cluster.machine(machine)))
    c.machine(old).powerOff('abrupt')
    expect(tallies()).toEqual(['No leader: 2 member'])
    const seen = new Set<string>()
    for (
      const end = c.now + seconds(5);
      c.now < end && !members.some((member) => member?.isLeader);
    ) {
      c.sim.runUntil(c.now + 100)
      if (members.every((member) => member?.hasLeader)) continue
      seen.add(`${tallies()} in term ${terms()}`)
    }
    expect(seen).toContain(`Election: 1 pre-vote in term ${term}`)
    expect(seen).toContain(`Election: 1 vote in term ${term + 1}`)
    expectEngineState()
    expect(electionText(inspect().members)).toBe(
      `${c.etcdLeader} won term ${term + 1} with 2 votes`,
    )
    expect(copiesOf('kept')[old]).toBe('committed')
  })

  it.each([11, 30, 60])('fits the columns into %d em', (width) => {
    const columns = logColumns(inspect(), width, 0)
    expect(Math.max(...columns.map((column) => column.x + column.width))).toBeLessThanOrEqual(width)
    expect(columns.map(({ write }) => write?.name)).toContain('kept')
  })

  it("doesn't change a run", () => {
    const [observed, unobserved] = [true, false].map((isObserved) => {
      c = scenario({ masters: 1, workers: 0 })
      c.boot()
      write('a', 'master-1')
      for (const type of ['powerOff', 'powerOn', 'powerOff'] as const) {
        c.advance(seconds(8))
        for (const kind of isObserved ? (['raft', 'apiRequests'] as const) : [])
          c.cluster.inspect({ kind })
        c.perform({ type, machine: 'master-1' })
      }
      return c.state.traceHash
    })
    expect(observed).toBe(unobserved)
  })
})
