import { describeVoteRequest, handleVoteRequest, hup } from './election'
import { hex } from './invariant'
import { payloadSize, totalSize } from './log/entry-size'
import { makeMessage } from './message'
import type { Raft } from './raft'
import { stepCandidate } from './step-candidate'
import { stepFollower } from './step-follower'
import { propose, stepLeader } from './step-leader'
import { describeConfig } from './tracker/config'
import { type Message, NONE, type RaftLogEntry, type Snapshot, type StepError } from './types'

/**
 * Processes one message: first the term rules (Raft 5.1), then the step function of the current
 * role. etcd-io/raft's `raft.Step`.
 */
export function step(r: Raft, m: Message): StepError | undefined {
  if (m.term > r.term) {
    if (!receiveHigherTerm(r, m)) return undefined
  } else if (m.term !== 0 && m.term < r.term) {
    receiveLowerTerm(r, m)
    return undefined
  }
  switch (m.type) {
    case 'MsgHup':
      hup(r, r.options.preVote ? 'CampaignPreElection' : 'CampaignElection')
      return undefined
    case 'MsgStorageAppendResp':
      if (m.index !== 0) r.log.unstable.stableTo(m.index, m.logTerm)
      if (m.snapshot !== undefined) appliedSnapshot(r, m.snapshot)
      return undefined
    case 'MsgStorageApplyResp':
      entriesApplied(r, m.entries)
      return undefined
    case 'MsgVote':
    case 'MsgPreVote':
      handleVoteRequest(r, m)
      return undefined
    default:
      return stepRole(r, m)
  }
}

function stepRole(r: Raft, m: Message): StepError | undefined {
  switch (r.state) {
    case 'StateLeader':
      return stepLeader(r, m)
    case 'StateFollower':
      return stepFollower(r, m)
    case 'StateCandidate':
    case 'StatePreCandidate':
      return stepCandidate(r, m)
  }
}

/**
 * Handles a message with a higher term, usually by becoming a follower. Returns false for a vote
 * request that must be ignored because the current leader's lease holds (R18).
 */
function receiveHigherTerm(r: Raft, m: Message): boolean {
  if (m.type === 'MsgVote' || m.type === 'MsgPreVote') {
    const force = m.context === 'CampaignTransfer'
    const { checkQuorum, electionTick } = r.options
    if (!force && checkQuorum && r.lead !== NONE && r.electionElapsed < electionTick) {
      r.logger?.info(
        `${describeVoteRequest(r, 'ignored', m, ' from')} at term ${r.term}: lease is not expired (remaining ticks: ${electionTick - r.electionElapsed})`,
      )
      return false
    }
  }
  // A pre-vote request or grant carries a term that no member has entered yet, so keep the current
  // term.
  if (m.type === 'MsgPreVote' || (m.type === 'MsgPreVoteResp' && !m.reject)) return true
  r.logger?.info(
    `${hex(r.id)} [term: ${r.term}] received a ${m.type} message with higher term from ${hex(m.from)} [term: ${m.term}]`,
  )
  const fromLeader = m.type === 'MsgApp' || m.type === 'MsgHeartbeat' || m.type === 'MsgSnap'
  r.becomeFollower(m.term, fromLeader ? m.from : NONE)
  return true
}

function receiveLowerTerm(r: Raft, m: Message): void {
  const { checkQuorum, preVote } = r.options
  if ((checkQuorum || preVote) && (m.type === 'MsgHeartbeat' || m.type === 'MsgApp')) {
    // Respond so that the stale leader learns this member's term, because this member's vote
    // requests can't raise the leader's term (R18).
    r.send({ type: 'MsgAppResp', to: m.from })
  } else if (m.type === 'MsgPreVote') {
    r.logger?.info(`${describeVoteRequest(r, 'rejected', m, ' from')} at term ${r.term}`)
    r.send({ type: 'MsgPreVoteResp', to: m.from, term: r.term, reject: true })
  } else if (m.type === 'MsgStorageAppendResp') {
    if (m.index !== 0) {
      r.logger?.info(
        `${hex(r.id)} [term: ${r.term}] ignored entry appends from a ${m.type} message with lower term [term: ${m.term}]`,
      )
    }
    if (m.snapshot !== undefined) appliedSnapshot(r, m.snapshot)
  } else {
    r.logger?.info(
      `${hex(r.id)} [term: ${r.term}] ignored a ${m.type} message with lower term from ${hex(m.from)} [term: ${m.term}]`,
    )
  }
}

/** Records that the application has applied these entries, as a MsgStorageApplyResp reports. */
export function entriesApplied(r: Raft, entries: readonly RaftLogEntry[]): void {
  const last = entries.at(-1)
  if (last === undefined) return
  appliedTo(r, last.index, totalSize(entries, r.entrySize))
  r.uncommittedSize = Math.max(0, r.uncommittedSize - payloadSize(entries, r.entrySize))
}

function appliedSnapshot(r: Raft, snapshot: Snapshot): void {
  const { index } = snapshot.metadata
  r.log.unstable.stableSnapshotTo(index)
  appliedTo(r, index, 0)
}

/**
 * Advances the applied index, which never decreases (R9). On the leader, also proposes leaving a
 * joint configuration that has `autoLeave` set.
 */
function appliedTo(r: Raft, index: number, size: number): void {
  const applied = Math.max(index, r.log.applied)
  r.log.appliedTo(applied, size)
  const { config } = r.tracker
  if (!config.autoLeave || applied < r.pendingConfIndex || r.state !== 'StateLeader') return
  const error = propose(r, [{ type: 'confChangeV2', data: undefined }])
  if (error !== undefined) {
    r.logger?.debug(
      `not initiating automatic transition out of joint configuration ${describeConfig(config)}: ${error}`,
    )
  } else {
    r.logger?.info(
      `initiating automatic transition out of joint configuration ${describeConfig(config)}`,
    )
  }
}

/** Advances the logical clock by one tick. Allocates nothing unless a timer fires. */
export function tick(r: Raft): void {
  if (r.state === 'StateLeader') tickLeader(r)
  else tickElection(r)
}

function tickElection(r: Raft): void {
  r.electionElapsed++
  if (r.electionElapsed < r.randomizedElectionTimeout || !r.promotable()) return
  r.electionElapsed = 0
  step(r, makeMessage({ type: 'MsgHup', from: r.id }))
}

function tickLeader(r: Raft): void {
  r.heartbeatElapsed++
  r.electionElapsed++
  if (r.electionElapsed >= r.options.electionTick) {
    r.electionElapsed = 0
    if (r.options.checkQuorum) step(r, makeMessage({ type: 'MsgCheckQuorum', from: r.id }))
    // Abort a leadership transfer that hasn't finished within an election timeout.
    r.leadTransferee = NONE
  }
  if (r.state !== 'StateLeader' || r.heartbeatElapsed < r.options.heartbeatTick) return
  r.heartbeatElapsed = 0
  step(r, makeMessage({ type: 'MsgBeat', from: r.id }))
}
