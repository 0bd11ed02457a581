import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { formatCount, pluralize } from '../../base/words'
import { equalityRow } from '../cluster/comparison'
import type { Details, Kind, RelatedObjects, Status } from '../kind'
import { replicaProgress } from './replica-counts'

export const statefulSet = {
  status: statusOf,
  next: nextSteps,
  comparison(set) {
    const { status } = set
    const desired = set.spec?.replicas ?? 1
    const updated = status?.updatedReplicas ?? 0
    const updateTarget = updateTargetOf(set)
    return [
      equalityRow('Replicas', desired, status?.replicas ?? 0),
      updateTarget === desired
        ? equalityRow('Up to date', desired, updated)
        : {
            label: 'Up to date',
            desired: `at least ${updateTarget}`,
            observed: String(updated),
            matches: updated >= updateTarget,
          },
      equalityRow('Ready', desired, status?.readyReplicas ?? 0),
      equalityRow('Available', desired, status?.availableReplicas ?? 0),
    ]
  },
  progress: replicaProgress,
  template: ({ spec }) => spec?.template,
  details: detailsOf,
} satisfies Kind<StatefulSet>

function isOnDelete({ spec }: StatefulSet): boolean {
  return spec?.updateStrategy?.type === 'OnDelete'
}

/**
 * Returns how many pods the StatefulSet controller updates by itself: those at or above the
 * partition, or none with OnDelete.
 */
function updateTargetOf(set: StatefulSet): number {
  if (isOnDelete(set)) return 0
  const partition = set.spec?.updateStrategy?.rollingUpdate?.partition ?? 0
  return Math.max(0, (set.spec?.replicas ?? 1) - partition)
}

function statusOf(set: StatefulSet): Status {
  const desired = set.spec?.replicas ?? 1
  const { replicas = 0, readyReplicas: ready = 0, updatedReplicas: updated = 0 } = set.status ?? {}
  if (desired === 0 && replicas === 0) {
    const sentence = 'Scaled to 0, so it has no pods.'
    return { tone: 'grey', word: 'Scaled to 0', sentence, brief: 'scaled to 0' }
  }
  const inOrder = set.spec?.podManagementPolicy !== 'Parallel'
  if (replicas < desired) {
    const sofar = `creating pods${inOrder ? ' in order' : ''}, ${replicas} of ${desired} so far`
    const orderText = inOrder ? ' Each one waits until the one before it is ready.' : ''
    const sentence = `${sofar.replace('c', 'C')}.${orderText}`
    return { tone: 'blue', word: 'Progressing', sentence, brief: sofar }
  }
  if (replicas > desired) {
    const sentence = `Scaling down from ${replicas} to ${formatCount(desired, 'pod')}, highest ordinal first.`
    const brief = `scaling down, ${replicas} → ${desired}`
    return { tone: 'blue', word: 'Scaling down', sentence, brief }
  }
  const updateTarget = updateTargetOf(set)
  if (hasPendingRevision(set) && updated < updateTarget) {
    const sentence = `Rolling out, highest ordinal first. ${updated} of ${formatCount(updateTarget, 'pod')} ${pluralize(updateTarget, 'has')} the latest template.`
    return {
      tone: 'blue',
      word: 'Updating',
      sentence,
      brief: `rolling out, ${updated} of ${updateTarget} updated`,
    }
  }
  if (ready < desired) {
    const sentence = `${ready} of ${formatCount(desired, 'pod')} ${pluralize(desired, 'is')} ready.`
    return { tone: 'blue', word: 'Progressing', sentence, brief: `${ready} of ${desired} ready` }
  }
  return settledStatus(set, desired, updated)
}

/** Returns whether some pods of a StatefulSet may still have the previous revision. */
function hasPendingRevision({ status }: StatefulSet): boolean {
  return status?.updateRevision !== status?.currentRevision
}

/**
 * Returns the status of a settled StatefulSet. A partition or OnDelete can leave pods on the old
 * template indefinitely.
 */
function settledStatus(set: StatefulSet, desired: number, updated: number): Status {
  const all = desired === 1 ? 'Its pod is ready.' : `All ${desired} pods are ready.`
  const brief = `${desired === 1 ? '' : 'all '}${desired} ready`
  const old = hasPendingRevision(set) ? desired - updated : 0
  if (old <= 0) return { tone: 'green', word: 'Ready', sentence: all, brief }
  const reason = isOnDelete(set)
    ? 'until you delete them (OnDelete)'
    : `because the partition is ${set.spec?.updateStrategy?.rollingUpdate?.partition}`
  return {
    tone: 'green',
    word: 'Ready',
    sentence: `${all} ${formatCount(old, 'pod')} ${pluralize(old, 'has')} the old template ${reason}.`,
    brief: `${brief}, ${updated} updated`,
  }
}

function nextSteps(set: StatefulSet, { pods }: RelatedObjects): readonly string[] {
  const desired = set.spec?.replicas ?? 1
  const { name } = set.metadata
  const first = set.spec?.ordinals?.start ?? 0
  const podAt = (ordinal: number) =>
    pods.find(({ metadata }) => metadata.name === `${name}-${ordinal}`)
  for (let ordinal = first; ordinal < first + desired; ordinal += 1) {
    const pod = podAt(ordinal)
    if (!pod) return [`The StatefulSet controller creates ${name}-${ordinal}.`]
    if (isReady(pod)) continue
    const next = `${name}-${ordinal + 1}`
    if (ordinal === first + desired - 1 || podAt(ordinal + 1)) {
      return [`The StatefulSet controller waits until ${name}-${ordinal} is ready.`]
    }
    return [`When ${name}-${ordinal} is ready, the StatefulSet controller creates ${next}.`]
  }
  if (pods.length > desired) {
    return [`The StatefulSet controller deletes ${name}-${first + pods.length - 1}.`]
  }
  if (!hasPendingRevision(set)) return []
  const { updateRevision } = set.status ?? {}
  const isOld = (pod: Pod | undefined) =>
    pod?.metadata.labels?.['controller-revision-hash'] !== updateRevision
  for (
    let ordinal = first + desired - 1;
    ordinal >= first + desired - updateTargetOf(set);
    ordinal--
  ) {
    if (isOld(podAt(ordinal))) {
      return [`The StatefulSet controller replaces ${name}-${ordinal} with the latest template.`]
    }
  }
  return isOnDelete(set) && pods.some(isOld)
    ? ['Pods keep their template until you delete them. New ones get the latest.']
    : []
}

function detailsOf({ spec }: StatefulSet): Details {
  const { type = 'RollingUpdate', rollingUpdate } = spec?.updateStrategy ?? {}
  const partition = type === 'RollingUpdate' ? rollingUpdate?.partition : undefined
  return {
    title: 'Strategy',
    facts: [
      { label: 'Type', text: type },
      ...(partition ? [{ label: 'Partition', text: String(partition) }] : []),
      { label: 'Pod management', text: spec?.podManagementPolicy ?? 'OrderedReady' },
    ],
  }
}
