import {
  type AckedIndexer,
  describeMajority,
  type MajorityConfig,
  majorityCommittedIndex,
  majorityVoteResult,
  type VoteResult,
} from './majority'

/**
 * Two majorities that must both agree: etcd-io/raft's `quorum.JointConfig`. `outgoing` is undefined
 * unless the configuration is joint.
 */
export interface JointConfig {
  readonly incoming: MajorityConfig
  readonly outgoing: MajorityConfig | undefined
}

/** Returns the highest index that both majorities have acknowledged. */
export function jointCommittedIndex(config: JointConfig, acked: AckedIndexer): number {
  const incoming = majorityCommittedIndex(config.incoming, acked)
  if (config.outgoing === undefined) return incoming
  return Math.min(incoming, majorityCommittedIndex(config.outgoing, acked))
}

export function jointVoteResult(
  config: JointConfig,
  votes: ReadonlyMap<number, boolean>,
): VoteResult {
  const incoming = majorityVoteResult(config.incoming, votes)
  if (config.outgoing === undefined) return incoming
  const outgoing = majorityVoteResult(config.outgoing, votes)
  if (incoming === outgoing) return incoming
  return incoming === 'VoteLost' || outgoing === 'VoteLost' ? 'VoteLost' : 'VotePending'
}

/** Returns the ids of the voters in either majority. */
export function jointIds(config: JointConfig): Set<number> {
  return new Set([...config.incoming, ...(config.outgoing ?? [])])
}

/** Formats a joint configuration, as in `(1 2)&&(1 2 3)`. */
export function describeJoint(config: JointConfig): string {
  const incoming = describeMajority(config.incoming)
  if (config.outgoing === undefined || config.outgoing.size === 0) return incoming
  return `${incoming}&&${describeMajority(config.outgoing)}`
}
