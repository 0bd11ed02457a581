import { describeJoint, type JointConfig } from '../quorum/joint'
import { describeMajority, sortedIds } from '../quorum/majority'
import type { ConfState } from '../types'

/**
 * The active membership: etcd-io/raft's `tracker.Config`. Voters and learners are disjoint.
 * `learnersNext` holds the outgoing voters that become learners when the joint configuration is
 * left. An optional set is undefined when it is empty.
 */
export interface TrackerConfig {
  readonly voters: JointConfig
  readonly autoLeave: boolean
  readonly learners: ReadonlySet<number> | undefined
  readonly learnersNext: ReadonlySet<number> | undefined
}

export const EMPTY_CONFIG: TrackerConfig = Object.freeze({
  voters: { incoming: new Set<number>(), outgoing: undefined },
  autoLeave: false,
  learners: undefined,
  learnersNext: undefined,
})

export function describeConfig(config: TrackerConfig): string {
  let text = `voters=${describeJoint(config.voters)}`
  if (config.learners !== undefined) text += ` learners=${describeMajority(config.learners)}`
  if (config.learnersNext !== undefined) {
    text += ` learners_next=${describeMajority(config.learnersNext)}`
  }
  if (config.autoLeave) text += ' autoleave'
  return text
}

export function confStateOf(config: TrackerConfig): ConfState {
  return {
    voters: sortedIds(config.voters.incoming),
    votersOutgoing: sortedIds(config.voters.outgoing ?? []),
    learners: sortedIds(config.learners ?? []),
    learnersNext: sortedIds(config.learnersNext ?? []),
    autoLeave: config.autoLeave,
  }
}
