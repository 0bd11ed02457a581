import type { Deployment, ReplicaSet } from '#engine/api/generated/apps-v1'
import { keyOf } from '#engine/api/object'
import { REPLICASETS } from '#engine/api/resources'
import { fenceposts } from '#engine/api/workloads/fenceposts'
import type { LabState } from '#engine/lab/state'
import { durationText, microsOf, SECOND } from '../../base/time'
import { formatCount, pluralize } from '../../base/words'
import { equalityRow } from '../cluster/comparison'
import type { Details, Kind, LabTimer, RelatedObjects, Status } from '../kind'
import { conditionOf, trueCondition, withReason } from '../objects/conditions'
import { replicaProgress } from './replica-counts'
import { revisionOf } from './revisions'

export const deployment = {
  status: statusOf,
  relatedKinds: [REPLICASETS],
  next: nextSteps,
  comparison({ spec, status = {} }) {
    const desired = spec?.replicas ?? 1
    return [
      equalityRow('Replicas', desired, status.replicas ?? 0),
      equalityRow('Up to date', desired, status.updatedReplicas ?? 0),
      equalityRow('Ready', desired, status.readyReplicas ?? 0),
      equalityRow('Available', desired, status.availableReplicas ?? 0),
    ]
  },
  progress: replicaProgress,
  conditions: {
    Available: {
      yes: 'Enough pods are available.',
      no: 'Too few pods are available.',
    },
    Progressing: {
      yes: 'The rollout is progressing or complete.',
      no: 'The rollout is stuck.',
      unknown: 'The rollout is paused.',
    },
    ReplicaFailure: {
      yes: "Pods can't be created or deleted.",
      no: 'Pods can be created.',
      inverse: true,
    },
  },
  template: ({ spec }) => spec?.template,
  details: detailsOf,
  timers: timersOf,
} satisfies Kind<Deployment>

interface Counts {
  readonly desired: number
  readonly replicas: number
  readonly updated: number
  readonly available: number
}

function countsOf({ spec, status = {} }: Deployment): Counts {
  return {
    desired: spec?.replicas ?? 1,
    replicas: status.replicas ?? 0,
    updated: status.updatedReplicas ?? 0,
    available: status.availableReplicas ?? 0,
  }
}

/**
 * Returns whether a Deployment still has pods to create, old pods to delete, or pods that aren't
 * available yet.
 */
export function isRollingOut(deployment: Deployment): boolean {
  const { desired, replicas, updated, available } = countsOf(deployment)
  return updated < desired || replicas > updated || available < desired
}

function deadlineText({ spec }: Deployment): string {
  return durationText((spec?.progressDeadlineSeconds ?? 600) * SECOND)
}

/** Summarizes a Deployment like `kubectl rollout status` (`DeploymentStatusViewer`). */
function statusOf(deployment: Deployment): Status {
  const counts = countsOf(deployment)
  const { desired, available } = counts
  const failure = trueCondition(deployment, 'ReplicaFailure')
  if (failure) {
    const reason = failure.reason || 'ReplicaFailure'
    const sentence = withReason("Its pods can't be created", failure)
    return { tone: 'red', word: reason, sentence, brief: `can't create pods: ${reason}` }
  }
  const progressing = conditionOf(deployment, 'Progressing')
  if (progressing?.reason === 'ProgressDeadlineExceeded') {
    const stuck = `stuck, no progress for ${deadlineText(deployment)}`
    return {
      tone: 'red',
      word: 'ProgressDeadlineExceeded',
      sentence: `The rollout is ${stuck}. ${availableText(available, desired)}`,
      brief: stuck,
    }
  }
  if (deployment.spec?.paused) {
    const sentence = `Paused. Template changes roll out when you resume it. ${availableText(available, desired)}`
    return { tone: 'amber', word: 'Paused', sentence, brief: 'paused' }
  }
  return progressingStatus(counts) ?? settledStatus(desired)
}

function availableText(available: number, desired: number): string {
  return `${available} of ${formatCount(desired, 'replica')} ${pluralize(desired, 'is')} available.`
}

/**
 * Returns the status of a rollout or scaling in progress. Undefined if the Deployment has settled.
 */
function progressingStatus(counts: Counts): Status | undefined {
  const { desired, replicas, updated, available } = counts
  const old = replicas - updated
  if (updated < desired && old > 0) {
    return {
      tone: 'blue',
      word: 'Progressing',
      sentence: `Rolling out. ${updated} of ${formatCount(desired, 'pod')} ${pluralize(desired, 'has')} the latest template.`,
      brief: `rolling out, ${updated} of ${desired} updated`,
    }
  }
  if (old > 0) {
    const left = `${formatCount(old, 'old pod')} left`
    const sentence = `Rolling out. All new pods exist, ${left} to delete.`
    return { tone: 'blue', word: 'Progressing', sentence, brief: `rolling out, ${left}` }
  }
  if (updated < desired) {
    const brief = `creating pods, ${updated} of ${desired} so far`
    const sentence = `Creating pods, ${updated} of ${desired} so far.`
    return { tone: 'blue', word: 'Progressing', sentence, brief }
  }
  if (updated > desired) {
    const sentence = `Scaling down from ${updated} to ${formatCount(desired, 'pod')}.`
    const brief = `scaling down, ${updated} → ${desired}`
    return { tone: 'blue', word: 'Scaling down', sentence, brief }
  }
  if (available >= desired) return undefined
  const tone = available === 0 ? 'amber' : 'blue'
  const sentence = `Waiting for pods. ${availableText(available, desired)}`
  return { tone, word: 'Progressing', sentence, brief: `${available} of ${desired} available` }
}

function settledStatus(desired: number): Status {
  if (desired === 0) {
    const sentence = 'Scaled to 0, so it has no pods.'
    return { tone: 'grey', word: 'Scaled to 0', sentence, brief: 'scaled to 0' }
  }
  const all = desired === 1 ? 'Its replica is' : `All ${desired} replicas are`
  return {
    tone: 'green',
    word: 'Available',
    sentence: `${all} available and up to date.`,
    brief: `${desired === 1 ? '' : 'all '}${desired} available, up to date`,
  }
}

function sizeOf(set: ReplicaSet): number {
  return set.spec?.replicas ?? 1
}

function total(sets: readonly ReplicaSet[], of: (set: ReplicaSet) => number): number {
  return sets.reduce((sum, set) => sum + of(set), 0)
}

/** Predicts the Deployment controller's next step, using the arithmetic of its `rolloutRolling`. */
function nextSteps(deployment: Deployment, { owned }: RelatedObjects): readonly string[] {
  const desired = deployment.spec?.replicas ?? 1
  const sets = owned.filter((object): object is ReplicaSet => object.kind === 'ReplicaSet')
  const current = sets.find((set) => revisionOf(set) === revisionOf(deployment))
  const { generation = 0 } = deployment.metadata
  if (!current || (deployment.status?.observedGeneration ?? 0) < generation) {
    return ['The Deployment controller processes the latest change.']
  }
  if (deployment.spec?.paused) {
    const currentSize = total(sets, sizeOf)
    return currentSize === desired
      ? ['No rollout until you resume it.']
      : [
          `The Deployment controller scales it from ${currentSize} to ${formatCount(desired, 'pod')}.`,
        ]
  }
  const old = sets.filter((set) => set !== current && sizeOf(set) > 0)
  if (old.length > 0) return [rolloutStep(deployment, { sets, current, old })]
  const more = desired - sizeOf(current)
  if (more !== 0) {
    const verb = more > 0 ? 'creates' : 'deletes'
    return [`The Deployment controller ${verb} ${formatCount(Math.abs(more), 'pod')}.`]
  }
  const missing = desired - (deployment.status?.availableReplicas ?? 0)
  if (missing <= 0) return []
  return [
    `The rollout is complete when ${formatCount(missing, 'more pod')} ${pluralize(missing, 'is')} available.`,
  ]
}

interface Rollout {
  readonly sets: readonly ReplicaSet[]
  readonly current: ReplicaSet
  /** The old ReplicaSets that aren't scaled to 0 yet. */
  readonly old: readonly ReplicaSet[]
}

function rolloutStep(deployment: Deployment, { sets, current, old }: Rollout): string {
  const desired = deployment.spec?.replicas ?? 1
  const newest = `revision ${revisionOf(current) || '?'}`
  const oldest = `revision ${revisionOf(old[0]!) || '?'}`
  if (deployment.spec?.strategy?.type === 'Recreate') {
    return `The Deployment controller deletes all pods of ${oldest}, then creates ${formatCount(desired, 'pod')} of ${newest}.`
  }
  const size = sizeOf(current)
  const { surge, unavailable } = fenceposts(deployment)
  const more = Math.min(desired + surge - total(sets, sizeOf), desired - size)
  if (more > 0) {
    return `The Deployment controller creates ${formatCount(more, 'more pod')} of ${newest}. As they become available, it deletes pods of ${oldest}.`
  }
  const spare = total(sets, (set) => set.status?.availableReplicas ?? 0) - (desired - unavailable)
  const next = Math.min(Math.max(1, spare), total(old, sizeOf))
  const down = `deletes ${formatCount(next, 'pod')} of ${oldest}`
  const missing = Math.min(next, desired - size)
  const up = missing > 0 ? `, then creates ${formatCount(missing, 'more pod')} of ${newest}` : ''
  return spare > 0
    ? `The Deployment controller ${down}${up}.`
    : `When a pod of ${newest} is available, the Deployment controller ${down}${up}.`
}

function detailsOf({ spec }: Deployment): Details {
  const { type = 'RollingUpdate', rollingUpdate = {} } = spec?.strategy ?? {}
  const { maxSurge = '25%', maxUnavailable = '25%' } = rollingUpdate
  const bounds: Details['facts'] =
    type === 'RollingUpdate'
      ? [
          { label: 'Max surge', text: String(maxSurge) },
          { label: 'Max unavailable', text: String(maxUnavailable) },
        ]
      : []
  return { title: 'Strategy', facts: [{ label: 'Type', text: type }, ...bounds] }
}

/**
 * How long a rollout must be stalled before its progress deadline is shown. A rollout that
 * progresses never gets near the deadline.
 */
const STALL_THRESHOLD = 20 * SECOND

/** Returns the timer for a stalled rollout's `progressDeadlineSeconds`. */
function timersOf(deployment: Deployment, { epochMs, time }: LabState): readonly LabTimer[] {
  const { spec, status } = deployment
  const progressing = status?.conditions?.find((c) => c.type === 'Progressing')
  const start = microsOf(progressing?.lastUpdateTime, epochMs)
  const done = progressing?.status !== 'True' || progressing.reason === 'NewReplicaSetAvailable'
  if (done || spec?.paused || start === undefined || time < start + STALL_THRESHOLD) return []
  const end = start + (spec?.progressDeadlineSeconds ?? 600) * SECOND
  const key = keyOf(deployment)
  return [
    {
      id: `progress ${key} ${end}`,
      subject: { kind: 'deployment', key },
      description: `the rollout of ${deployment.metadata.name} fails unless it makes progress`,
      startMicros: start,
      endMicros: end,
      latestMicros: end + SECOND,
    },
  ]
}
