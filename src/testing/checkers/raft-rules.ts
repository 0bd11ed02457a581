import type { MemberInspection } from '#engine/control-plane/etcd/inspection'
import type { Simulation } from '#engine/sim/simulation'
import { type Micros, seconds } from '#engine/sim/time'
import type { InvariantReporter } from './reporter'

/** A member's state at its previous inspection. */
interface MemberRecord {
  incarnation: number
  term: number
  commit: number
  applied: number
  durableTerm: number
  /** When the member lost its links to a majority. Undefined while it can reach a majority. */
  quorumLostAt: Micros | undefined
}

/**
 * How long a leader may go without a quorum: two election timeouts of 1 s, plus the longest
 * interval between checks.
 */
const maxTimeWithoutQuorum: Micros = seconds(4)

/**
 * Checks Raft's invariants from outside, on periodic inspections of every member:
 * - R1: a term has at most one leader.
 * - R4: committed entries agree.
 * - R9: terms and indexes never decrease.
 * - R10: a member votes once per term.
 * - R13: members have the same state at the same applied index.
 * - R17: a snapshot is not ahead of the applied index.
 * - R18: a leader without a quorum steps down.
 */
export class RaftRules {
  readonly #reporter: InvariantReporter
  readonly #sim: Simulation
  readonly #leaders = new Map<number, number>()
  readonly #votes = new Map<string, number>()
  /** The term of each committed entry, by log index. */
  readonly #committed = new Map<number, number>()
  /** A summary of the store's state, by applied index. */
  readonly #states = new Map<number, string>()
  readonly #records = new Map<number, MemberRecord>()
  #highestTerm = 0

  constructor(reporter: InvariantReporter, sim: Simulation) {
    this.#reporter = reporter
    this.#sim = sim
  }

  /**
   * Checks one inspection of a member. `incarnation` changes when the member's process restarts.
   */
  check(member: MemberInspection, incarnation: number): void {
    const { nodeId: id } = member
    this.#checkLeader(member.term, member.leaderId, id)
    if (member.role === 'leader') this.#checkLeader(member.term, id, id)
    this.#checkVote(id, member)
    this.#checkLog(member)
    this.#checkMonotonic(member, incarnation)
    this.#checkState(member)
    this.#checkQuorum(member)
  }

  #checkLeader(term: number, leader: number, reportedBy: number): void {
    if (leader === 0) return
    const recorded = this.#leaders.get(term)
    const message = () =>
      `member ${reportedBy} reports leader ${leader} for term ${term}, but it is ${recorded}`
    this.#reporter.assert(recorded === undefined || recorded === leader, 'R1', message)
    if (recorded !== undefined) return
    if (this.#leaders.size > 0) this.#reporter.sometimes('etcd elected another leader')
    if (term > this.#highestTerm + 1 && this.#highestTerm > 0) {
      this.#reporter.sometimes('an etcd term had no leader')
    }
    this.#highestTerm = Math.max(this.#highestTerm, term)
    this.#leaders.set(term, leader)
  }

  #checkVote(id: number, { durable }: MemberInspection): void {
    const ballot = `${id} in term ${durable.term}`
    const recorded = this.#votes.get(ballot) ?? 0
    const message = () => `${ballot} voted for ${recorded}, then ${durable.vote}`
    this.#reporter.assert(recorded === 0 || recorded === durable.vote, 'R10', message)
    if (durable.vote !== 0) this.#votes.set(ballot, durable.vote)
  }

  /**
   * Checks that members agree on committed Raft entries (R4), up to the commit index on disk.
   * During an fsync, a member may know of commits that are not on its disk yet.
   */
  #checkLog({ nodeId, logTail, durable }: MemberInspection): void {
    for (const { index, term } of logTail) {
      if (index > durable.commit) break
      const recorded = this.#committed.get(index)
      const message = () =>
        `member ${nodeId} has term ${term} at committed ${index}, not ${recorded}`
      this.#reporter.assert(recorded === undefined || recorded === term, 'R4', message)
      this.#committed.set(index, term)
    }
  }

  #checkMonotonic(member: MemberInspection, incarnation: number): void {
    const { nodeId: id, term, commitIndex, appliedIndex, lastIndex, durable } = member
    const check = (holds: boolean, rule: string, message: () => string) =>
      this.#reporter.assert(holds, rule, message)
    check(appliedIndex <= commitIndex, 'R9', () => `${id} applied ${appliedIndex} > ${commitIndex}`)
    check(
      member.snapshotIndex <= appliedIndex,
      'R17',
      () => `${id} has a snapshot beyond its applied index`,
    )
    check(member.firstIndex <= lastIndex + 1, 'R9', () => `${id} has a gap in its log`)
    const last = this.#records.get(id)
    check(!last || durable.term >= last.durableTerm, 'R9', () => `term of ${id} fell to ${term}`)
    if (last?.incarnation === incarnation) {
      check(term >= last.term, 'R9', () => `${id} went from term ${last.term} to ${term}`)
      check(commitIndex >= last.commit, 'R9', () => `commit of ${id} fell to ${commitIndex}`)
      check(appliedIndex >= last.applied, 'R9', () => `applied of ${id} fell to ${appliedIndex}`)
      // The entry after the last applied one is no longer in the log, so it arrived in a snapshot.
      if (member.firstIndex > last.applied + 1) {
        this.#reporter.sometimes('an etcd member caught up by a snapshot')
      }
    } else if (last) this.#reporter.sometimes('an etcd member restarted')
    const { quorumLostAt } = last ?? {}
    const durableTerm = durable.term
    const now = {
      incarnation,
      term,
      commit: commitIndex,
      applied: appliedIndex,
      durableTerm,
      quorumLostAt,
    }
    this.#records.set(id, now)
  }

  #checkState(member: MemberInspection): void {
    const { appliedIndex, revision, compactRevision, keys, leases } = member
    const state = `revision ${revision}, compacted ${compactRevision}, ${keys} keys, ${leases} leases`
    const recorded = this.#states.get(appliedIndex)
    const message = () =>
      `at ${appliedIndex} member ${member.nodeId} has ${state}, others ${recorded}`
    this.#reporter.assert(recorded === undefined || recorded === state, 'R13', message)
    this.#states.set(appliedIndex, state)
    if (compactRevision > 0 && recorded === undefined)
      this.#reporter.sometimes('a store was compacted')
  }

  #checkQuorum(member: MemberInspection): void {
    const record = this.#records.get(member.nodeId) as MemberRecord
    const self = this.#sim.machine(member.name)
    const voters = member.members.filter(({ isLearner }) => !isLearner)
    const reachable = voters.filter(({ machine }) => {
      const peer = this.#sim.machine(machine)
      if (!peer || !self || peer === self) return true
      return this.#sim.links.canDeliver(self, peer) && this.#sim.links.canDeliver(peer, self)
    })
    const lacksQuorum = reachable.length * 2 <= voters.length
    if (lacksQuorum && record.quorumLostAt === undefined)
      this.#reporter.sometimes('etcd lost its quorum')
    record.quorumLostAt = lacksQuorum ? (record.quorumLostAt ?? this.#reporter.now) : undefined
    const tooLong =
      lacksQuorum && this.#reporter.now - (record.quorumLostAt as Micros) > maxTimeWithoutQuorum
    const message = () => `${member.name} leads term ${member.term} after 4 s without a quorum`
    this.#reporter.assert(!(tooLong && member.role === 'leader'), 'R18', message)
  }
}
