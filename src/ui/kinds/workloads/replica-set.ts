import type { ReplicaSet } from '#engine/api/generated/apps-v1'
import type { ReplicationController } from '#engine/api/generated/core-v1'
import { controllerOf } from '#engine/api/object'
import { formatCount, pluralize } from '../../base/words'
import { equalityRow } from '../cluster/comparison'
import type { Kind, Status } from '../kind'
import { trueCondition, withReason } from '../objects/conditions'
import { replicaProgress } from './replica-counts'

type Set = ReplicaSet | ReplicationController

/** The Kind for ReplicaSets and for their predecessor, ReplicationControllers. */
export const replicaSet = {
  status: statusOf,
  next(set) {
    const desired = set.spec?.replicas ?? 1
    const { replicas = 0, readyReplicas: ready = 0 } = set.status ?? {}
    const missing = desired - replicas
    if (missing > 0) return [`The ${set.kind} creates ${formatCount(missing, 'more pod')}.`]
    if (missing < 0) return [`The ${set.kind} deletes ${formatCount(-missing, 'pod')}.`]
    const unready = desired - ready
    return unready > 0
      ? [`${formatCount(unready, 'pod')} still ${pluralize(unready, 'has')} to become ready.`]
      : []
  },
  comparison({ spec, status }) {
    const desired = spec?.replicas ?? 1
    return [
      equalityRow('Replicas', desired, status?.replicas ?? 0),
      equalityRow('Ready', desired, status?.readyReplicas ?? 0),
      equalityRow('Available', desired, status?.availableReplicas ?? 0),
    ]
  },
  progress: replicaProgress,
  conditions: {
    ReplicaFailure: {
      yes: "Pods can't be created or deleted.",
      no: 'Pods can be created.',
      inverse: true,
    },
  },
  template: ({ spec }) => spec?.template,
} satisfies Kind<Set>

function statusOf(set: Set): Status {
  const desired = set.spec?.replicas ?? 1
  const { replicas = 0, readyReplicas: ready = 0 } = set.status ?? {}
  const failure = trueCondition(set, 'ReplicaFailure')
  if (failure) {
    const reason = failure.reason || 'ReplicaFailure'
    const sentence = withReason("Its pods can't be created", failure)
    return { tone: 'red', word: reason, sentence, brief: `can't create pods: ${reason}` }
  }
  if (desired === 0 && replicas === 0) return emptyStatus(set)
  if (replicas < desired) {
    const sofar = `${replicas} of ${desired} so far`
    const sentence = `Creating pods, ${sofar}.`
    return { tone: 'blue', word: 'Scaling up', sentence, brief: `creating pods, ${sofar}` }
  }
  if (replicas > desired) {
    const sentence = `Scaling down from ${replicas} to ${formatCount(desired, 'pod')}.`
    const brief = `scaling down, ${replicas} → ${desired}`
    return { tone: 'blue', word: 'Scaling down', sentence, brief }
  }
  const brief = `${ready} of ${desired} ready`
  if (ready >= desired) {
    const sentence = desired === 1 ? 'Its pod is ready.' : `All ${desired} pods are ready.`
    return { tone: 'green', word: 'Ready', sentence, brief }
  }
  const sentence = `${ready} of ${formatCount(desired, 'pod')} ${pluralize(desired, 'is')} ready.`
  return { tone: ready === 0 ? 'amber' : 'blue', word: 'Not ready', sentence, brief }
}

function emptyStatus(set: Set): Status {
  const owner = controllerOf(set)
  const sentence = owner
    ? `An earlier revision of ${owner.kind} ${owner.name}. It has no pods and is kept for rollbacks.`
    : 'Scaled to 0, so it has no pods.'
  return { tone: 'grey', word: 'Scaled to 0', sentence, brief: 'scaled to 0' }
}

/** Whether a ReplicaSet wants pods or still has some. */
export function isInUse({ spec, status }: ReplicaSet): boolean {
  return Boolean(spec.replicas || status?.replicas)
}
