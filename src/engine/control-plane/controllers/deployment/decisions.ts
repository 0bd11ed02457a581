// Explains the Deployment controller's writes to ReplicaSets, for the cause record.
import type { Deployment, DeploymentStatus, ReplicaSet } from '../../../api/generated/apps-v1'
import { fenceposts } from '../../../api/workloads/fenceposts'
import { lossKey, specCause, stepObject } from '../../../client/causes'
import {
  causeOf,
  explain,
  formatPods,
  laterCause,
  recordTimeout,
  specChangeCause,
  withRule,
  withTrigger,
} from '../../../client/decisions'
import type { DecisionRule } from '../../../client/rules'
import type { CauseRecord, EventCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import {
  activeSets,
  availableReplicas,
  desiredReplicas,
  isRollingUpdate,
  maxUnavailable,
  replicasOf,
  sameTemplate,
  totalReplicas,
} from './plan'
import { conditionOf } from './status'

const actor = 'deployment-controller'

/** A Deployment and its ReplicaSets, before the controller writes to one of them. */
export interface RolloutState {
  readonly deployment: Deployment
  readonly sets: readonly ReplicaSet[]
}

/** Returns the write that started the present rollout: a change of the template, or a resume. */
function rolloutCause(record: CauseRecord, deployment: Deployment): EventCause {
  return specChangeCause(
    record,
    deployment,
    ({ spec: before }, { spec: after }) =>
      (before.paused === true && !after.paused) || !sameTemplate(before.template, after.template),
  )
}

/** Explains the creation of the ReplicaSet for the Deployment's template. */
export function explainNewSet(record: CauseRecord, { deployment, sets }: RolloutState): EventCause {
  let because = rolloutCause(record, deployment)
  for (const step of record.history(lossKey(deployment.metadata.uid ?? ''))) {
    if (step.actor === actor) continue
    because = laterCause(because, causeOf(step))
    break
  }
  // A ReplicaSet whose template was edited no longer counts as the one for this template.
  for (const rs of sets) because = laterCause(because, foreignScaling(record, rs))
  if (isRollingUpdate(deployment) || sets.length === 0) {
    return explain('found no ReplicaSet for this pod template', because)
  }
  const saw = 'saw that no old pod was running, and found no ReplicaSet for this pod template'
  return explain(saw, withTrigger(record, because))
}

/** Explains why an existing ReplicaSet gets the highest revision. */
export function explainRollback(record: CauseRecord, deployment: Deployment): EventCause {
  return explain(
    'found an earlier ReplicaSet with this pod template',
    rolloutCause(record, deployment),
  )
}

/** Explains the scaling of a ReplicaSet after a change of the Deployment's `spec.replicas`. */
export function explainScaling(
  record: CauseRecord,
  { deployment, sets }: RolloutState,
  rs: ReplicaSet,
): EventCause {
  const desired = desiredReplicas(deployment)
  const resized = specChangeCause(record, deployment, (old) => desiredReplicas(old) !== desired)
  const requested = totalReplicas(sets)
  const by = activeSets(sets).length > 1 ? 'its ReplicaSets' : 'its ReplicaSet'
  const saw = `wanted ${formatPods(desired)} and saw ${by} set to ${requested}`
  return explain(saw, laterCause(resized, foreignScaling(record, rs)))
}

/**
 * Explains a step of a rollout, which scales `rs` to `to` replicas. The decisive cause is the
 * rollout's start, and not the pod whose readiness permitted the step: that pod may itself be a
 * replacement after an unrelated fault.
 */
export function explainRolloutStep(
  record: CauseRecord,
  state: RolloutState,
  { rs, to }: { readonly rs: ReplicaSet; readonly to: number },
): EventCause {
  const { deployment, sets } = state
  const isNew = sameTemplate(rs.spec.template, deployment.spec.template)
  const isOnlySet = activeSets(sets).every((other) => other === rs)
  let because = rolloutCause(record, deployment)
  if (isNew && isOnlySet) {
    const scaling = explainScaling(record, state, rs)
    if (laterCause(because, scaling) === scaling) return scaling
  }
  because = laterCause(because, foreignScaling(record, rs))
  const saw = isRollingUpdate(deployment)
    ? describeRollingStep(state, rs, to, isNew)
    : describeRecreateStep(isNew)
  const cause = explain(saw, withTrigger(record, because))
  return isNew ? cause : withRule(cause, updateRule(deployment))
}

function updateRule(deployment: Deployment): DecisionRule {
  const workload = stepObject('Deployment', deployment)
  if (!isRollingUpdate(deployment)) return { kind: 'recreates', workload }
  const limits = deployment.spec.strategy?.rollingUpdate
  return {
    kind: 'rollingLimits',
    workload,
    surge: { given: limits?.maxSurge, count: fenceposts(deployment).surge },
    unavailable: { given: limits?.maxUnavailable, count: maxUnavailable(deployment) },
  }
}

function describeRecreateStep(isNew: boolean): string {
  return isNew
    ? 'saw that no old pod was running'
    : 'saw a new pod template and the strategy Recreate'
}

function describeRollingStep(
  { deployment, sets }: RolloutState,
  rs: ReplicaSet,
  to: number,
  isNew: boolean,
): string {
  const desired = desiredReplicas(deployment)
  if (isNew && to < replicasOf(rs)) return `wanted only ${formatPods(desired)}`
  if (isNew) {
    const limit = desired + fenceposts(deployment).surge
    return `counted ${formatPods(totalReplicas(sets))} and was allowed ${limit} (maxSurge)`
  }
  const unavailable = replicasOf(rs) - (rs.status?.availableReplicas ?? 0)
  if (unavailable > 0) return `saw ${formatPods(unavailable)} of an old ReplicaSet unavailable`
  const minimum = desired - maxUnavailable(deployment)
  const available = formatPods(availableReplicas(sets))
  return `saw ${available} available and needed ${minimum} (maxUnavailable)`
}

/** Returns the cause of a status write, and records the timeout if the status reports one. */
export function progressCause(
  env: ProcessEnv,
  d: Deployment,
  status: DeploymentStatus,
): EventCause {
  const isExceeded = (version: DeploymentStatus | undefined) =>
    conditionOf(version, 'Progressing')?.reason === 'ProgressDeadlineExceeded'
  if (!isExceeded(status) || isExceeded(d.status)) return env.causes.current
  const text = `saw no progress for ${d.spec.progressDeadlineSeconds} s, the Deployment's progress deadline`
  const timeout = { actor, object: stepObject('Deployment', d), text }
  return recordTimeout(env, timeout, rolloutCause(env.causes, d))
}

/** Returns the write with which another client last changed a ReplicaSet's spec, if one did. */
function foreignScaling(record: CauseRecord, rs: ReplicaSet): EventCause {
  const step = record.step(specCause(record, rs).steps[0] ?? 0)
  return causeOf(step?.actor === actor ? undefined : step)
}
