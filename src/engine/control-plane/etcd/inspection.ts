import type { HardState, RaftLogEntry, RaftState } from '../raft'
import type { RaftRequest } from './applier'
import type { MemberIdentity } from './initial-cluster'
import type { KvStore } from './mvcc/store'
import type { RaftDriver } from './raft-driver'
import type { Member } from './rpc'

const logTailEntries = 20

export type EtcdRole = 'leader' | 'follower' | 'candidate' | 'pre-candidate' | 'learner'

export interface EtcdLogEntry {
  readonly term: number
  readonly index: number
  /**
   * The type of the entry's request, `confChange` for a membership change, or `empty` for a new
   * leader's first entry.
   */
  readonly kind: string
}

export interface EtcdFollowerProgress {
  readonly id: number
  readonly match: number
  readonly next: number
  readonly state: 'probe' | 'replicate' | 'snapshot'
  readonly recentlyActive: boolean
}

/** A member of the cluster, with its Raft node ID and its machine. */
export interface LocatedMember extends Member {
  readonly nodeId: number
  /** The name of the machine at the member's peer URL, or that URL's host if there is none. */
  readonly machine: string
}

/** An etcd member's internal state as plain data, for the lab and the checkers. */
export interface MemberInspection extends MemberIdentity {
  readonly name: string
  readonly nodeId: number
  readonly term: number
  /** The term, the vote (0 for none) and the commit index, as written to disk. */
  readonly durable: HardState
  readonly role: EtcdRole
  /** The Raft nodes whose votes a candidate has received, or a pre-candidate's pre-votes. */
  readonly grantedBy: readonly number[]
  /** The leader's Raft node ID, or 0 if this member knows of no leader. */
  readonly leaderId: number
  readonly commitIndex: number
  readonly appliedIndex: number
  readonly firstIndex: number
  /**
   * The index of the last durable entry. While a follower syncs, its commit index may be higher.
   */
  readonly lastIndex: number
  readonly snapshotIndex: number
  readonly revision: number
  readonly compactRevision: number
  /**
   * A hash of every change to the store so far. Members with the same `appliedIndex` have the same
   * digest.
   */
  readonly digest: number
  readonly keys: number
  readonly leases: number
  readonly watchers: number
  readonly voters: readonly number[]
  readonly learners: readonly number[]
  readonly members: readonly LocatedMember[]
  /** The last entries of the Raft log, oldest first. */
  readonly logTail: readonly EtcdLogEntry[]
  /** The replication progress of each follower. Empty unless this member is the leader. */
  readonly progress: readonly EtcdFollowerProgress[]
}

const roles: Readonly<Record<RaftState, EtcdRole>> = {
  StateLeader: 'leader',
  StateFollower: 'follower',
  StateCandidate: 'candidate',
  StatePreCandidate: 'pre-candidate',
}

const progressStates = {
  StateProbe: 'probe',
  StateReplicate: 'replicate',
  StateSnapshot: 'snapshot',
} as const

export function inspectMember(
  driver: RaftDriver,
  store: KvStore,
  known: Pick<MemberInspection, 'name' | keyof MemberIdentity | 'members' | 'leases' | 'watchers'>,
): MemberInspection {
  const status = driver.status()
  const nodeId = status.id
  const isLearner = known.members.some((member) => member.nodeId === nodeId && member.isLearner)
  const { entries, firstIndex, lastIndex, snapshotIndex } = driver.log(logTailEntries)
  const voters = [...status.config.voters.incoming].sort((a, b) => a - b)
  const learners = [...(status.config.learners ?? [])].sort((a, b) => a - b)
  return {
    ...known,
    nodeId,
    term: status.term,
    durable: driver.durableState(),
    role: isLearner ? 'learner' : roles[status.raftState],
    grantedBy: status.grantedBy,
    leaderId: status.lead,
    commitIndex: status.commit,
    appliedIndex: driver.appliedIndex,
    firstIndex,
    lastIndex,
    snapshotIndex,
    revision: store.revision,
    compactRevision: store.compactRevision,
    digest: store.digest,
    keys: store.liveKeys,
    voters,
    learners,
    logTail: entries.map(summarizeEntry),
    progress: [...status.progress]
      .filter(([id]) => id !== nodeId)
      .map(([id, { match, next, state, recentActive }]) => ({
        id,
        match,
        next,
        state: progressStates[state],
        recentlyActive: recentActive,
      })),
  }
}

function summarizeEntry({ term, index, type, data }: RaftLogEntry): EtcdLogEntry {
  if (type !== 'normal') return { term, index, kind: 'confChange' }
  return { term, index, kind: (data as RaftRequest | undefined)?.request.type ?? 'empty' }
}
