// Decides when an idle Raft group can quiesce its heartbeats. etcd-io/raft has no such check.
import type { Raft } from './raft'
import { type Message, NONE } from './types'

/**
 * Whether the leader is idle: every follower is active and has the whole committed log, and no read
 * or leadership transfer is pending.
 */
export function canLeaderQuiesce(r: Raft): boolean {
  const last = r.log.lastIndex()
  if (r.state !== 'StateLeader' || r.leadTransferee !== NONE) return false
  if (r.log.committed !== last || r.readOnly.position() !== undefined) return false
  for (const [id, pr] of r.tracker.progress) {
    if (id === r.id) continue
    const isCaughtUp = pr.state === 'StateReplicate' && pr.match === last && pr.sentCommit === last
    if (!isCaughtUp || !pr.recentActive) return false
  }
  return true
}

/** Whether a heartbeat would change nothing on this follower except its election timer. */
export function canFollowerQuiesce(r: Raft, { type, from, term, commit }: Message): boolean {
  const isFromCurrentLeader = r.state === 'StateFollower' && r.lead === from && r.term === term
  return type === 'MsgHeartbeat' && isFromCurrentLeader && r.log.committed === commit
}
