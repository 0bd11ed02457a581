import { beforeAll, describe, expect, it } from 'vitest'
import { memberOn } from '#engine/cluster/etcd-members'
import type { RaftInspection, RaftMember } from '#engine/lab/inspections/store-inspection'
import { millis, seconds } from '#engine/sim/time'
import { type Scenario, scenario } from '../../../../testing/scenario/scenario'
import { electionText, majorityOf, type PartitionSide, sidesOf } from './etcd-model'
import { entryState, logColumns } from './log-columns'

const textOf = ({ verdict, connected, leadership }: PartitionSide) =>
  `${verdict}, ${connected}, ${leadership}`

describe("etcd's close-up", () => {
  let c: Scenario
  beforeAll(() => {
    c = scenario({ workers: 0 })
    c.boot()
  })
  const inspect = () => c.cluster.inspect({ kind: 'raft' }) as RaftInspection
  const tallies = () => sidesOf(inspect().members, c.state.machines).map(textOf).sort()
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
    expect(tallies()[0]).toBe(`No quorum: writes fail, 1, ${old} leads, but can't commit`)
    c.advance(seconds(5))
    write('kept', a)
    c.advance(seconds(40))
    expectEngineState()
    expect(tallies()).toEqual([
      'No quorum: writes fail, 1, No leader can be elected',
      `Quorum: writes work, 2, ${c.etcdLeader} leads`,
    ])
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
    expect(tallies()).toEqual(['Quorum, but writes wait, 2, An election is due'])
    const seen = new Set<string>()
    for (
      const end = c.now + seconds(5);
      c.now < end && !members.some((member) => member?.isLeader);
    ) {
      c.sim.runUntil(c.now + 100)
      if (members.every((member) => member?.hasLeader)) continue
      seen.add(`${tallies()} in term ${terms()}`.replace(/master-\d/, 'M'))
    }
    expect(seen).toContain(`Election: writes wait, 2, M has 1 trial vote in term ${term}`)
    expect(seen).toContain(`Election: writes wait, 2, M has 1 vote in term ${term + 1}`)
    expectEngineState()
    expect(electionText(inspect().members)).toBe(
      `${c.etcdLeader} won term ${term + 1} with 2 votes`,
    )
    expect(copiesOf('kept')[old]).toBe('committed')
  })

  it.each([
    ['L', 1, 'Quorum: writes work, 1, m0 leads'],
    ['d', 1, 'No quorum: writes fail, 0, No leader can be elected'],
    ['Lffdd', 3, 'Quorum: writes work, 3, m0 leads'],
    ['ffddd', 3, 'No quorum: writes fail, 2, No leader can be elected'],
    ['Ln', 1, 'Quorum: writes work, 1, m0 leads'],
    ['fdn', 2, 'No quorum: writes fail, 1, No leader can be elected'],
    ['Xff', 2, 'Quorum, but etcd is full, 3, m0 leads'],
  ])('counts the members %s against a majority of %d', (letters, needed, text) => {
    const kinds: Record<string, Partial<RaftMember>> = {
      L: { role: 'leader' },
      X: { role: 'leader', isOutOfSpace: true },
      f: { role: 'follower' },
      d: { role: 'down' },
      n: { role: 'learner', nonVoter: 'learner' },
    }
    const members = [...letters].map(
      (letter, n) => ({ machine: `m${n}`, ...kinds[letter] }) as RaftMember,
    )
    expect(majorityOf(members).needed).toBe(needed)
    expect(sidesOf(members, []).map(textOf)).toEqual([text])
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
