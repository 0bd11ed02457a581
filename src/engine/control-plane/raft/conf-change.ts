// Membership change types, after etcd-io/raft's `raftpb/confchange.go`.
import type { ConfState, RaftLogEntry } from './types'

export const EMPTY_CONF_STATE: ConfState = Object.freeze({
  voters: [],
  learners: [],
  votersOutgoing: [],
  learnersNext: [],
  autoLeave: false,
})

export type ConfChangeType =
  'ConfChangeAddNode' | 'ConfChangeRemoveNode' | 'ConfChangeUpdateNode' | 'ConfChangeAddLearnerNode'

/**
 * A change to one member. The application can cancel it by setting `nodeId` to 0, which makes it a
 * no-op.
 */
export interface ConfChangeSingle {
  readonly type: ConfChangeType
  readonly nodeId: number
}

/**
 * The original conf change format, which changes one member at a time. `context` is opaque
 * application data.
 */
export interface ConfChangeV1 extends ConfChangeSingle {
  readonly context?: unknown
}

/**
 * How a change uses joint consensus. `Auto` uses it only if needed and leaves it automatically.
 * `JointImplicit` always uses it and leaves it automatically. `JointExplicit` always uses it, and
 * the application must propose leaving it.
 */
export type ConfChangeTransition =
  | 'ConfChangeTransitionAuto'
  | 'ConfChangeTransitionJointImplicit'
  | 'ConfChangeTransitionJointExplicit'

/**
 * Several membership changes that are applied together. With no changes and no transition, it
 * leaves the joint configuration.
 */
export interface ConfChangeV2 {
  readonly transition?: ConfChangeTransition
  readonly changes: readonly ConfChangeSingle[]
  readonly context?: unknown
}

export type ConfChange = ConfChangeV1 | ConfChangeV2

const LEAVE_JOINT: ConfChangeV2 = Object.freeze({ changes: Object.freeze([]) })

export function isConfChangeV2(change: ConfChange): change is ConfChangeV2 {
  return 'changes' in change
}

export function asV2(change: ConfChange): ConfChangeV2 {
  if (isConfChangeV2(change)) return change
  return {
    changes: [{ type: change.type, nodeId: change.nodeId }],
    context: change.context,
  }
}

/**
 * Returns the conf change in an entry, or undefined for a normal entry. A conf change entry without
 * data leaves the joint configuration.
 */
export function confChangeOf(entry: Pick<RaftLogEntry, 'type' | 'data'>): ConfChange | undefined {
  if (entry.type === 'normal') return undefined
  return entry.data === undefined ? LEAVE_JOINT : (entry.data as ConfChange)
}

export function leavesJoint(change: ConfChangeV2): boolean {
  const transition = change.transition ?? 'ConfChangeTransitionAuto'
  return transition === 'ConfChangeTransitionAuto' && change.changes.length === 0
}

/**
 * Returns how a change enters a joint configuration. Undefined if the change doesn't need joint
 * consensus.
 */
export function entersJoint(change: ConfChangeV2): { readonly autoLeave: boolean } | undefined {
  const transition = change.transition ?? 'ConfChangeTransitionAuto'
  if (transition === 'ConfChangeTransitionAuto' && change.changes.length <= 1) return undefined
  return { autoLeave: transition !== 'ConfChangeTransitionJointExplicit' }
}
