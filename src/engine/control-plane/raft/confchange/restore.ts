import type { ConfChangeSingle, ConfChangeType } from '../conf-change'
import type { ConfState } from '../types'
import { type ChangeBase, type ChangeOutcome, enterJoint, simpleChange } from './changer'

/**
 * Rebuilds `confState` by applying changes to the empty configuration in `base`. etcd-io/raft's
 * `confchange.Restore`.
 */
export function restoreConfig(base: ChangeBase, confState: ConfState): ChangeOutcome {
  const outgoing = changesOf('ConfChangeAddNode', confState.votersOutgoing)
  const incoming = [
    ...changesOf('ConfChangeRemoveNode', confState.votersOutgoing),
    ...changesOf('ConfChangeAddNode', confState.voters),
    ...changesOf('ConfChangeAddLearnerNode', confState.learners),
    ...changesOf('ConfChangeAddLearnerNode', confState.learnersNext),
  ]
  if (outgoing.length === 0) return addOneByOne(base, incoming)
  const old = addOneByOne(base, outgoing)
  if (!old.ok) return old
  const from = { ...base, config: old.config, progress: old.progress }
  return enterJoint(from, confState.autoLeave, incoming)
}

function changesOf(type: ConfChangeType, ids: readonly number[]): ConfChangeSingle[] {
  return ids.map((nodeId) => ({ type, nodeId }))
}

function addOneByOne(base: ChangeBase, changes: readonly ConfChangeSingle[]): ChangeOutcome {
  let outcome: ChangeOutcome = { ok: true, config: base.config, progress: new Map(base.progress) }
  for (const change of changes) {
    outcome = simpleChange({ ...base, config: outcome.config, progress: outcome.progress }, [
      change,
    ])
    if (!outcome.ok) return outcome
  }
  return outcome
}
