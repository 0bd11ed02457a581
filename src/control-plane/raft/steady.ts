import type { Raft } from './raft'
import { type Message, NONE } from './types'

/** Whether a leader's heartbeats have nothing to say but that it leads, and their answers nothing at all. */
export function leadsSteadily(r: Raft): boolean {
  const last = r.log.lastIndex()
  if (r.state !== 'StateLeader' || r.leadTransferee !== NONE) return false
  if (r.log.committed !== last || r.readOnly.position() !== undefined) return false
  for (const [id, pr] of r.tracker.progress) {
    if (id === r.id) continue
    const knowsAll = pr.state === 'StateReplicate' && pr.match === last && pr.sentCommit === last
    if (!knowsAll || !pr.recentActive) return false
  }
  return true
}

/** Whether this heartbeat would change nothing here but the time at which the leader was last heard. */
export function followsSteadily(r: Raft, { type, from, term, commit }: Message): boolean {
  const isKnown = r.state === 'StateFollower' && r.lead === from && r.term === term
  return type === 'MsgHeartbeat' && isKnown && r.log.committed === commit
}
