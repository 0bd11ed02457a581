// Log replication on the leader: etcd-io/raft's `appendEntry`, `bcastAppend` and `maybeSendAppend`.
import { hex, panic } from './invariant'
import { payloadSize } from './log/entry-size'
import { COMMIT_ONLY, makeAppend, makeHeartbeat, NO_ENTRIES } from './message'
import type { Raft } from './raft'
import type { Progress } from './tracker/progress'
import type { RaftLogEntry } from './types'

/** A proposed log entry. The leader adds the term and the index. */
export type ProposedEntry = Pick<RaftLogEntry, 'type' | 'data'>

/**
 * Appends entries to the leader's log. Returns false if they would exceed
 * `maxUncommittedEntriesSize`.
 */
export function appendEntries(r: Raft, proposals: readonly ProposedEntry[]): boolean {
  const last = r.log.lastIndex()
  const entries = proposals.map(({ type, data }, i) => ({
    term: r.term,
    index: last + 1 + i,
    type,
    data,
  }))
  const size = payloadSize(entries, r.entrySize)
  const { maxUncommittedEntriesSize } = r.options
  if (r.uncommittedSize > 0 && size > 0 && r.uncommittedSize + size > maxUncommittedEntriesSize) {
    r.logger?.warning(
      `${hex(r.id)} appending new entries to log would exceed uncommitted entry size limit; dropping proposal`,
    )
    return false
  }
  r.uncommittedSize += size
  const index = r.log.append(entries)
  if (r.options.batchAppends) r.selfAckPending = true
  else r.sendAppendAck(r.id, index)
  return true
}

/**
 * Sends each follower the entries that it is missing. With `batchAppends`, this is deferred until
 * the next `ready()`.
 */
export function broadcastAppend(r: Raft): void {
  if (r.options.batchAppends) {
    r.broadcastPending = true
    return
  }
  for (const id of r.tracker.ids) if (id !== r.id) maybeSendAppend(r, id, true)
}

/** Sends the messages that {@link broadcastAppend} and {@link appendEntries} deferred. */
export function flushAppends(r: Raft): void {
  if (r.selfAckPending) {
    r.selfAckPending = false
    r.sendAppendAck(r.id, r.log.lastIndex())
  }
  if (!r.broadcastPending) return
  r.broadcastPending = false
  for (const id of r.tracker.ids) {
    if (id === r.id) continue
    const pr = r.tracker.get(id)!
    if (pr.state === 'StateProbe') maybeSendAppend(r, id, true)
    else maybeSendAppend(r, id, pr.canBumpCommit(r.log.committed), COMMIT_ONLY)
  }
}

/**
 * Sends one MsgApp or MsgSnap to the member `to`, and returns false if nothing was sent. A MsgApp
 * without entries gets `contextIfEmpty` as its context.
 */
export function maybeSendAppend(
  r: Raft,
  to: number,
  sendIfEmpty: boolean,
  contextIfEmpty?: typeof COMMIT_ONLY,
): boolean {
  const pr = r.tracker.get(to)
  if (pr === undefined) return panic(`no progress for ${hex(to)}`)
  if (pr.paused) return false
  if (!sendIfEmpty && pr.next === r.log.lastIndex() + 1) return false
  const prevIndex = pr.next - 1
  const prevTerm = r.log.term(prevIndex)
  if (typeof prevTerm === 'string') return maybeSendSnapshot(r, to, pr)
  let entries: readonly RaftLogEntry[] = NO_ENTRIES
  if (pr.state !== 'StateReplicate' || !pr.inflights.full) {
    const found = r.log.entries(pr.next, r.options.maxSizePerMsg)
    if (typeof found === 'string') return maybeSendSnapshot(r, to, pr)
    entries = found
  }
  if (entries.length === 0 && !sendIfEmpty) return false
  const commit = r.log.committed
  const context = entries.length === 0 ? contextIfEmpty : undefined
  const route = { from: r.id, to, term: r.term }
  const previous = { index: prevIndex, logTerm: prevTerm }
  r.messages.push(makeAppend(route, previous, entries, commit, context))
  const countsBytes = r.tracker.maxInflightBytes !== Number.POSITIVE_INFINITY
  pr.sentEntries(entries.length, countsBytes ? payloadSize(entries, r.entrySize) : 0)
  pr.sentCommit = commit
  return true
}

function maybeSendSnapshot(r: Raft, to: number, pr: Progress): boolean {
  if (!pr.recentActive) {
    r.logger?.debug(`ignore sending snapshot to ${hex(to)} since it is not recently active`)
    return false
  }
  const snapshot = r.log.snapshot()
  if (snapshot === undefined) {
    r.logger?.debug(
      `${hex(r.id)} failed to send snapshot to ${hex(to)} because snapshot is temporarily unavailable`,
    )
    return false
  }
  const { index, term } = snapshot.metadata
  if (index === 0) panic('need non-empty snapshot')
  r.logger?.debug(
    `${hex(r.id)} [firstindex: ${r.log.firstIndex()}, commit: ${r.log.committed}] sent snapshot[index: ${index}, term: ${term}] to ${hex(to)} [${pr}]`,
  )
  pr.becomeSnapshot(index)
  r.logger?.debug(`${hex(r.id)} paused sending replication messages to ${hex(to)} [${pr}]`)
  r.send({ type: 'MsgSnap', to, snapshot })
  return true
}

/**
 * Sends a heartbeat to every follower. Its commit index is capped at the last entry that the
 * follower is known to have.
 */
export function broadcastHeartbeat(r: Raft): void {
  const context = r.readOnly.position()
  for (const to of r.tracker.ids) {
    if (to === r.id) continue
    const pr = r.tracker.get(to)!
    const commit = Math.min(pr.match, r.log.committed)
    r.messages.push(
      makeHeartbeat('MsgHeartbeat', { from: r.id, to, term: r.term }, commit, context),
    )
    pr.sentCommit = commit
  }
}

/**
 * Advances the commit index to the highest index that a quorum has acknowledged (R8, R12). Returns
 * true if it changed.
 */
export function maybeCommit(r: Raft): boolean {
  return r.log.maybeCommit(r.tracker.committed(), r.term)
}
