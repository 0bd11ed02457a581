// Raft's public types, after etcd-io/raft's `raftpb`, `Config`, `Ready` and `Storage`.
import type { RaftLogger } from './logger'

/** The placeholder id for no leader, no vote or no member. Real member ids start at 1. */
export const NONE = 0

/** The destination of MsgStorageAppend when `asyncStorageWrites` is on. */
export const LOCAL_APPEND_THREAD = -1
/** The destination of MsgStorageApply when `asyncStorageWrites` is on. */
export const LOCAL_APPLY_THREAD = -2

export type LogEntryType = 'normal' | 'confChange' | 'confChangeV2'

/** One entry of the Raft log. `data` is passed by reference, and is undefined in an empty entry. */
export interface RaftLogEntry {
  readonly term: number
  readonly index: number
  readonly type: LogEntryType
  readonly data: unknown
}

/** The state that must be durable before any message that depends on it is sent. */
export interface HardState {
  readonly term: number
  /** The member that this one voted for in `term`, or 0 if it hasn't voted. */
  readonly vote: number
  readonly commit: number
}

export interface SnapshotMetadata {
  readonly confState: ConfState
  readonly index: number
  readonly term: number
}

export interface Snapshot {
  readonly data: unknown
  readonly metadata: SnapshotMetadata
}

export type RaftState = 'StateFollower' | 'StateCandidate' | 'StateLeader' | 'StatePreCandidate'

/** A member's volatile state, which is useful for logging and inspection and is never persisted. */
export interface SoftState {
  readonly lead: number
  readonly raftState: RaftState
}

export type MessageType =
  | 'MsgHup'
  | 'MsgBeat'
  | 'MsgProp'
  | 'MsgApp'
  | 'MsgAppResp'
  | 'MsgVote'
  | 'MsgVoteResp'
  | 'MsgSnap'
  | 'MsgHeartbeat'
  | 'MsgHeartbeatResp'
  | 'MsgUnreachable'
  | 'MsgSnapStatus'
  | 'MsgCheckQuorum'
  | 'MsgTransferLeader'
  | 'MsgTimeoutNow'
  | 'MsgReadIndex'
  | 'MsgReadIndexResp'
  | 'MsgPreVote'
  | 'MsgPreVoteResp'
  | 'MsgStorageAppend'
  | 'MsgStorageAppendResp'
  | 'MsgStorageApply'
  | 'MsgStorageApplyResp'
  | 'MsgForgetLeader'

/** An immutable message to another member or to a local storage thread. */
export interface Message {
  readonly type: MessageType
  readonly to: number
  readonly from: number
  readonly term: number
  readonly logTerm: number
  readonly index: number
  readonly entries: readonly RaftLogEntry[]
  readonly commit: number
  readonly vote: number
  readonly snapshot?: Snapshot
  readonly reject: boolean
  readonly rejectHint: number
  /**
   * Extra data by message type: the campaign type in a vote request, the read position in a
   * heartbeat, or `COMMIT_ONLY` in a MsgApp.
   */
  readonly context: unknown
  readonly responses?: readonly Message[]
}

/** The result of `readIndex(context)`. The read is linearizable once `index` has been applied. */
export interface ReadState {
  readonly index: number
  readonly context: unknown
}

/**
 * The work that the application must do, in this order: persist `snapshot`, `entries` and
 * `hardState` (with a sync if `mustSync`), send `messages`, apply `snapshot` and
 * `committedEntries`, and call `advance()`.
 */
export interface Ready {
  readonly softState?: SoftState
  readonly hardState?: HardState
  readonly readStates: readonly ReadState[]
  readonly entries: readonly RaftLogEntry[]
  readonly snapshot?: Snapshot
  readonly committedEntries: readonly RaftLogEntry[]
  readonly messages: readonly Message[]
  readonly mustSync: boolean
}

export type StorageError = 'compacted' | 'unavailable'

/**
 * Raft's read access to the stable log. An implementation must not mutate entries that it has
 * returned.
 */
export interface RaftStorage {
  initialState(): { readonly hardState: HardState; readonly confState: ConfState }
  /**
   * Returns the entries in [lo, hi), limited to a total size of `maxSize`, but always at least one.
   */
  entries(lo: number, hi: number, maxSize: number): readonly RaftLogEntry[] | StorageError
  /** Returns the term of entry `i`, which must be in [firstIndex() - 1, lastIndex()]. */
  term(i: number): number | StorageError
  firstIndex(): number
  lastIndex(): number
  /**
   * Returns the latest snapshot. Undefined if it is temporarily unavailable, in which case Raft
   * retries later.
   */
  snapshot(): Snapshot | undefined
}

/** Returns an entry's size, in the unit that all size limits use, such as bytes. */
export type EntrySize = (entry: RaftLogEntry) => number

export interface Config {
  readonly id: number
  /**
   * The number of ticks without a message from the leader before an election starts. The actual
   * timeout is randomized, up to twice this value.
   */
  readonly electionTick: number
  /** The number of ticks between the leader's heartbeats. It must be less than `electionTick`. */
  readonly heartbeatTick: number
  readonly storage: RaftStorage
  /** The last index that the application has applied. Set it only when restarting. */
  readonly applied?: number
  /**
   * The size limit for the entries in one MsgApp. 0 means one entry per message; the default is
   * unlimited.
   */
  readonly maxSizePerMsg?: number
  /** The size limit for committed entries that are being applied. Defaults to `maxSizePerMsg`. */
  readonly maxCommittedSizePerReady?: number
  /**
   * The size limit for the leader's uncommitted entries. Proposals that would exceed it are
   * dropped.
   */
  readonly maxUncommittedEntriesSize?: number
  /** The maximum number of MsgApps in flight to each follower. Defaults to 256. */
  readonly maxInflightMsgs?: number
  readonly maxInflightBytes?: number
  readonly checkQuorum: boolean
  readonly preVote: boolean
  readonly readOnlyOption?: 'safe' | 'leaseBased'
  readonly disableProposalForwarding?: boolean
  readonly stepDownOnRemoval?: boolean
  readonly asyncStorageWrites?: boolean
  readonly disableConfChangeValidation?: boolean
  /**
   * Defers the leader's appends until `ready()`, so that all proposals between two `ready()` calls
   * share one MsgApp per follower. Defaults to true. If false, each proposal is sent immediately in
   * its own MsgApp, as etcd-io/raft does and its test data expects.
   */
  readonly batchAppends?: boolean
  /** Returns a uniform random integer in [0, below). This is Raft's only source of randomness. */
  readonly random: (below: number) => number
  /**
   * Measures entries for the size limits. By default every entry has size 1, so that the limits
   * count entries.
   */
  readonly entrySize?: EntrySize
  readonly logger?: RaftLogger
}

/** The proposal was dropped. The proposer can retry it, on this member or another. */
export type ProposeError = 'raft proposal dropped'

export type StepError =
  ProposeError | 'raft: cannot step raft local message' | 'raft: cannot step as peer not found'

/** A Raft group's membership, as stored in snapshots. Ids are in ascending order. */
export interface ConfState {
  readonly voters: readonly number[]
  readonly learners: readonly number[]
  /**
   * The voters of the configuration that is being left. Empty unless the configuration is joint.
   */
  readonly votersOutgoing: readonly number[]
  /** The voters that become learners when the joint configuration is left. */
  readonly learnersNext: readonly number[]
  readonly autoLeave: boolean
}
