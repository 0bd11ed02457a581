// Builds and classifies Raft messages. The predicates are those in etcd-io/raft's `util.go`.
import { panic } from './invariant'
import {
  LOCAL_APPEND_THREAD,
  LOCAL_APPLY_THREAD,
  type Message,
  type MessageType,
  type RaftLogEntry,
  type Snapshot,
} from './types'

export const NO_ENTRIES: readonly RaftLogEntry[] = Object.freeze([])
export const NO_MESSAGES: readonly Message[] = Object.freeze([])

/**
 * The context of a MsgApp that only carries a new commit index to a replicating follower. A
 * follower that accepts it doesn't respond, because the leader would learn nothing. Heartbeats
 * reveal any lost message.
 */
export const COMMIT_ONLY = 'CommitNews'

/** The fields of a message to build. Omitted fields get their zero value. */
export interface MessageFields {
  readonly type: MessageType
  readonly to?: number
  readonly from?: number
  readonly term?: number
  readonly logTerm?: number
  readonly index?: number
  readonly entries?: readonly RaftLogEntry[]
  readonly commit?: number
  readonly vote?: number
  readonly snapshot?: Snapshot
  readonly reject?: boolean
  readonly rejectHint?: number
  readonly context?: unknown
  readonly responses?: readonly Message[]
}

/**
 * Builds a message with all fields in a fixed order, so that all messages share one hidden class in
 * V8.
 */
export function makeMessage(f: MessageFields, from = f.from ?? 0, term = f.term ?? 0): Message {
  return {
    type: f.type,
    to: f.to ?? 0,
    from,
    term,
    logTerm: f.logTerm ?? 0,
    index: f.index ?? 0,
    entries: f.entries ?? NO_ENTRIES,
    commit: f.commit ?? 0,
    vote: f.vote ?? 0,
    snapshot: f.snapshot,
    reject: f.reject ?? false,
    rejectHint: f.rejectHint ?? 0,
    context: f.context,
    responses: f.responses,
  }
}

/**
 * Builds a heartbeat or its response. A fast path for `makeMessage`, because an idle cluster sends
 * little else.
 */
export function makeHeartbeat(
  type: 'MsgHeartbeat' | 'MsgHeartbeatResp',
  { from, to, term }: Pick<Message, 'from' | 'to' | 'term'>,
  commit: number,
  context: unknown,
): Message {
  return {
    type,
    to,
    from,
    term,
    logTerm: 0,
    index: 0,
    entries: NO_ENTRIES,
    commit,
    vote: 0,
    snapshot: undefined,
    reject: false,
    rejectHint: 0,
    context,
    responses: undefined,
  }
}

/** Builds a MsgApp. A fast path for `makeMessage`. */
export function makeAppend(
  route: Pick<Message, 'from' | 'to' | 'term'>,
  previous: Pick<Message, 'index' | 'logTerm'>,
  entries: readonly RaftLogEntry[],
  commit: number,
  context: unknown,
): Message {
  return {
    type: 'MsgApp',
    to: route.to,
    from: route.from,
    term: route.term,
    logTerm: previous.logTerm,
    index: previous.index,
    entries,
    commit,
    vote: 0,
    snapshot: undefined,
    reject: false,
    rejectHint: 0,
    context,
    responses: undefined,
  }
}

/**
 * Builds a MsgAppResp, which acknowledges that the sender's log matches the leader's up to `index`.
 */
export function makeAppendAck(from: number, to: number, term: number, index: number): Message {
  return {
    type: 'MsgAppResp',
    to,
    from,
    term,
    logTerm: 0,
    index,
    entries: NO_ENTRIES,
    commit: 0,
    vote: 0,
    snapshot: undefined,
    reject: false,
    rejectHint: 0,
    context: undefined,
    responses: undefined,
  }
}

/** Whether a message type is local to a member and is never sent over the network. */
export function isLocalMessage(type: MessageType): boolean {
  switch (type) {
    case 'MsgHup':
    case 'MsgBeat':
    case 'MsgUnreachable':
    case 'MsgSnapStatus':
    case 'MsgCheckQuorum':
    case 'MsgStorageAppend':
    case 'MsgStorageAppendResp':
    case 'MsgStorageApply':
    case 'MsgStorageApplyResp':
      return true
    default:
      return false
  }
}

export function isResponseMessage(type: MessageType): boolean {
  switch (type) {
    case 'MsgAppResp':
    case 'MsgVoteResp':
    case 'MsgHeartbeatResp':
    case 'MsgUnreachable':
    case 'MsgReadIndexResp':
    case 'MsgPreVoteResp':
    case 'MsgStorageAppendResp':
    case 'MsgStorageApplyResp':
      return true
    default:
      return false
  }
}

export function isLocalTarget(id: number): boolean {
  return id === LOCAL_APPEND_THREAD || id === LOCAL_APPLY_THREAD
}

export function voteResponseType(type: MessageType): MessageType {
  if (type === 'MsgVote') return 'MsgVoteResp'
  if (type === 'MsgPreVote') return 'MsgPreVoteResp'
  return panic(`not a vote message: ${type}`)
}
