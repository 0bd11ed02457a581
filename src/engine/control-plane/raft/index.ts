// The public interface of the Raft library, which follows etcd-io/raft. See SPEC.md for the
// differences.

export {
  asV2,
  type ConfChange,
  type ConfChangeSingle,
  type ConfChangeTransition,
  type ConfChangeType,
  confChangeOf,
  EMPTY_CONF_STATE,
} from './conf-change'
export { describeMessage, describeReady } from './describe'
export { RaftInvariantError } from './invariant'
export { MemoryStorage } from './log/memory-storage'
export type { RaftLogger } from './logger'
export { makeMessage } from './message'
export { type InitialMember, type RaftStatus, RawNode } from './raw-node'
export type { Progress } from './tracker/progress'
export {
  type Config,
  type ConfState,
  type EntrySize,
  type HardState,
  LOCAL_APPEND_THREAD,
  LOCAL_APPLY_THREAD,
  type Message,
  type MessageType,
  NONE,
  type ProposeError,
  type RaftLogEntry,
  type RaftState,
  type RaftStorage,
  type ReadState,
  type Ready,
  type Snapshot,
  type SoftState,
  type StepError,
} from './types'
