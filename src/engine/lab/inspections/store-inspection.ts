// The inspections of the API servers' requests and of etcd's logs. Times are virtual microseconds.
import type { EtcdState } from '../state'

/** The API server's stages that a track shows. `Validation` includes validating admission. */
export const mainStages = [
  'Authentication',
  'Authorization',
  'Mutation',
  'Validation',
  'etcd',
] as const

/** One request's progress through the API server's stages. */
export interface RequestTrack {
  readonly id: number
  /** The request in words: `create Deployment web`. */
  readonly text: string
  /** `kubectl`, `curl` or `ReplicaSet controller`. */
  readonly client: string
  readonly isComponent: boolean
  readonly isStored: boolean
  /** The user that the request ran as. Undefined if it wasn't authenticated. */
  readonly user?: string
  /** The API server's machine. Undefined if the request reached none. */
  readonly server?: string
  readonly startedAt: number
  /** Undefined while the request is running, and if its server has died. */
  readonly durationMicros?: number
  readonly outcome: 'pending' | 'succeeded' | 'failed'
  /** `201 Created`, `403 Forbidden`, `No response`. */
  readonly status: string
  /** The error's verbatim message. */
  readonly message?: string
  /** The index in `mainStages` at which the request waits or failed. A half is between two. */
  readonly stop?: number
  /** The plugin, webhook or check that refused the request, or what became of an accepted write. */
  readonly note?: string
  /** What each main stage did, in sentences. Null for one that the request hasn't passed. */
  readonly passed: readonly (string | null)[]
}

export interface ApiRequestsInspection {
  readonly kind: 'apiRequests'
  /** Oldest first. */
  readonly requests: readonly RequestTrack[]
}

export interface RaftEntry {
  readonly index: number
  readonly term: number
  /** The key that the entry writes, or the type of its request. Empty for a leader's first entry. */
  readonly key: string
}

/** A member's Raft state. That of a member that is down is read from its disk. */
export interface RaftMember
  extends Pick<
    EtcdState,
    'machine' | 'role' | 'term' | 'leader' | 'commitIndex' | 'nonVoter' | 'isOutOfSpace'
  > {
  /** The machine that has this member's vote in its term, or ''. A pre-vote is no vote. */
  readonly votedFor: string
  /** The machines whose votes a candidate has received, or whose pre-votes a pre-candidate has. */
  readonly grantedBy: readonly string[]
  /** Earlier entries are only in the member's snapshot. */
  readonly firstIndex: number
  /** Later entries are still being written to the disk. */
  readonly syncedIndex: number
  /** The member's entries at the inspection's `indexes`. */
  readonly entries: readonly RaftEntry[]
  /** The error of a TLS handshake that has just failed on the client port. */
  readonly rejection?: string
}

export interface RaftWrite {
  readonly request: RequestTrack
  readonly name: string
  /** True for a read that fails or waits. Commands such as `kubectl scale` read before they write. */
  readonly isRead: boolean
  /** Undefined if no member's log has the write. */
  readonly entry?: RaftEntry
}

export interface RaftInspection {
  readonly kind: 'raft'
  readonly members: readonly RaftMember[]
  /** Ascending: the user's writes, the start of the latest term, and each log's commit index and end. */
  readonly indexes: readonly number[]
  /** The user's latest writes, oldest first, without those that an API server refused. */
  readonly writes: readonly RaftWrite[]
}
