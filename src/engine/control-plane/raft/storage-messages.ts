// Messages for the local storage threads: etcd-io/raft's `newStorageAppendMsg` and related
// functions.
import { makeMessage } from './message'
import type { Raft } from './raft'
import {
  type HardState,
  LOCAL_APPEND_THREAD,
  LOCAL_APPLY_THREAD,
  type Message,
  type RaftLogEntry,
  type Snapshot,
} from './types'

/**
 * Builds the MsgStorageAppend for the local append thread. Undefined if there is nothing to write
 * and no response is waiting.
 */
export function storageAppendMessage(
  r: Raft,
  entries: readonly RaftLogEntry[],
  hardState: HardState | undefined,
  snapshot: Snapshot | undefined,
): Message | undefined {
  // Copy the array. If `messagesAfterAppend` is empty now, it isn't replaced, and later messages
  // are pushed onto it.
  const responses = [...r.messagesAfterAppend]
  if (
    entries.length === 0 &&
    hardState === undefined &&
    snapshot === undefined &&
    responses.length === 0
  ) {
    return undefined
  }
  const appended = storageAppendResponse(r, snapshot)
  if (appended !== undefined) responses.push(appended)
  return makeMessage({
    type: 'MsgStorageAppend',
    to: LOCAL_APPEND_THREAD,
    from: r.id,
    entries,
    term: hardState?.term,
    vote: hardState?.vote,
    commit: hardState?.commit,
    snapshot,
    responses,
  })
}

/**
 * Builds the MsgStorageAppendResp that marks all unstable entries as durable, or undefined if
 * nothing is unstable. It carries the log's last index and the current term, not just those of this
 * `Ready`. If the term has changed by the time it is delivered, it is ignored, because a newer
 * write to the same indexes may be in progress (the ABA problem of asynchronous appends).
 */
export function storageAppendResponse(
  r: Raft,
  snapshot: Snapshot | undefined,
): Message | undefined {
  const hasEntries = r.log.unstable.length > 0
  if (!hasEntries && snapshot === undefined) return undefined
  return makeMessage({
    type: 'MsgStorageAppendResp',
    to: r.id,
    from: LOCAL_APPEND_THREAD,
    term: r.term,
    index: hasEntries ? r.log.lastIndex() : 0,
    logTerm: hasEntries ? r.log.lastTerm() : 0,
    snapshot,
  })
}

/** Builds the MsgStorageApply that passes committed entries to the local apply thread. */
export function storageApplyMessage(r: Raft, entries: readonly RaftLogEntry[]): Message {
  return makeMessage({
    type: 'MsgStorageApply',
    to: LOCAL_APPLY_THREAD,
    from: r.id,
    entries,
    responses: [storageApplyResponse(r, entries)],
  })
}

function storageApplyResponse(r: Raft, entries: readonly RaftLogEntry[]): Message {
  return makeMessage({
    type: 'MsgStorageApplyResp',
    to: r.id,
    from: LOCAL_APPLY_THREAD,
    entries,
  })
}
