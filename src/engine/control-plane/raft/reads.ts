// The leader's side of ReadIndex: etcd-io/raft's `sendMsgReadIndexResponse` and
// `releasePendingReadIndexMessages`.
import { panic } from './invariant'
import type { Raft } from './raft'
import { broadcastHeartbeat } from './replication'
import { type Message, NONE } from './types'

/**
 * Handles a read request on the leader. The request is deferred until an entry of the current term
 * is committed (R16).
 */
export function receiveReadRequest(r: Raft, request: Message): void {
  if (r.committedEntryInCurrentTerm()) startRead(r, request)
  else r.pendingReadIndexMessages.push(request)
}

/** Starts the reads that were waiting for the term's first commit. */
export function releasePendingReads(r: Raft): void {
  if (r.pendingReadIndexMessages.length === 0 || !r.committedEntryInCurrentTerm()) return
  const requests = r.pendingReadIndexMessages
  r.pendingReadIndexMessages = []
  for (const request of requests) startRead(r, request)
}

function startRead(r: Raft, request: Message): void {
  const index = r.log.committed
  const isCertain = r.isLeaseGuaranteed || r.options.readOnlyOption === 'leaseBased'
  if (r.tracker.isSingleton() || isCertain) {
    respondToRead(r, request, index)
    return
  }
  r.readOnly.add(request, index)
  r.readOnly.receiveAck(r.id, r.readOnly.position() ?? panic('read was not recorded'))
  broadcastHeartbeat(r)
}

/** Returns a confirmed read index to the requester: the local application or another member. */
export function respondToRead(r: Raft, request: Message, index: number): void {
  if (request.from === NONE || request.from === r.id) {
    r.readStates.push({ index, context: request.entries[0]?.data })
    return
  }
  r.send({ type: 'MsgReadIndexResp', to: request.from, index, entries: request.entries })
}
