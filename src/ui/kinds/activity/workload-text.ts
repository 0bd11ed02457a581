import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { formatCount, formatList } from '../../base/words'
import type { Trouble } from './pod-trouble'
import type { WorkloadProgress } from './workload-progress'

/**
 * The change or problem that moved a workload away from its desired state. `nodes` means that a
 * DaemonSet's node count changed.
 */
export type WorkloadCause =
  | { readonly kind: 'created' | 'updated' | 'restarted' | 'rolled-back' | 'trouble' }
  | { readonly kind: 'scaled' | 'nodes'; readonly from: number }

function itsPods(count: number): string {
  return count === 1 ? 'Its pod' : `Its ${formatCount(count, 'pod')}`
}

function runs(count: number): string {
  return count === 1 ? 'runs' : 'run'
}

/**
 * Returns the text of a workload's interim progress caption. Undefined for causes that have none.
 */
export function progressText(cause: WorkloadCause, progress: WorkloadProgress): string | undefined {
  const { name, desired, ready, updated, updateTarget, total, images } = progress
  switch (cause.kind) {
    case 'created':
      return `${name} is starting: ${ready} of ${formatCount(desired, 'pod')} ready.`
    case 'updated':
      return `${name} is being updated to ${images}: ${updated} of ${formatCount(updateTarget, 'pod')} replaced.`
    case 'rolled-back':
      return `${name} goes back to ${images}: ${updated} of ${formatCount(updateTarget, 'pod')} replaced.`
    case 'restarted':
      return `${name} restarts: ${updated} of ${formatCount(updateTarget, 'pod')} replaced.`
    case 'scaled':
      return total > desired
        ? `${name}: scaling down, ${total} → ${desired}.`
        : `${name}: scaling up, ${ready} → ${desired}.`
    case 'nodes':
    case 'trouble':
      return undefined
  }
}

/**
 * Describes which pods have the latest template, since a partition or OnDelete leaves some on the
 * old one. `predicate` returns the verb phrase for a number of pods.
 */
function updatedText(
  { desired, updated, partition, isOnDelete }: WorkloadProgress,
  predicate: (count: number) => string,
): string {
  const its = itsPods(desired)
  if (desired === 0) return 'It has no pods now.'
  if (updated >= desired) return `${its} ${predicate(desired)}.`
  if (isOnDelete) {
    return `${its} ${predicate(desired)} once you delete ${desired === 1 ? 'it' : 'them'} (OnDelete).`
  }
  const some = `${updated} of its ${formatCount(desired, 'pod')} ${predicate(updated)}`
  return `The partition is ${partition}, so ${updated === 0 ? 'no pod was replaced' : some}.`
}

/**
 * Returns the caption text for a workload that has reached its desired state, or undefined if there
 * is nothing to report. `newPods` are the pods created since the change.
 */
export function doneText(
  cause: WorkloadCause,
  progress: WorkloadProgress,
  newPods: readonly Pod[],
): string | undefined {
  const { name, kind, desired, images, isOrdered } = progress
  const pods = `${itsPods(desired)} ${runs(desired)}`
  switch (cause.kind) {
    case 'created':
      if (desired === 0) return `${name} was created without pods.`
      if (isOrdered && desired > 1) {
        return `${name} is ready. ${itsPods(desired)} started one after the other, ${name}-0 first.`
      }
      return `${name} is ready. ${pods} ${images}.`
    case 'updated':
      return `${name} was updated. ${updatedText(progress, (count) => `${runs(count)} ${images}`)}`
    case 'rolled-back':
      return `${name} was rolled back. ${updatedText(progress, (count) => `${runs(count)} ${images} again`)}`
    case 'restarted':
      return `${name} was restarted. ${updatedText(progress, (count) => `${count === 1 ? 'is' : 'are'} new`)}`
    case 'trouble':
      return `${name} is ready again. ${pods} ${images}.`
    case 'scaled':
      if (cause.from === desired) return undefined
      return `${name} was scaled ${cause.from < desired ? 'up' : 'down'} from ${cause.from} to ${formatCount(desired, 'pod')}.`
    case 'nodes': {
      const nodes = [...new Set(newPods.flatMap(({ spec }) => spec?.nodeName ?? []))].sort()
      if (cause.from >= desired || nodes.length === 0) return undefined
      const where = nodes.length > 3 ? `${nodes.length} more nodes` : formatList(nodes)
      return `${kind} ${name} runs a pod on each node that fits, so it started one on ${where} too.`
    }
  }
}

interface TroubleContext {
  readonly progress: WorkloadProgress
  readonly pods: readonly Pod[]
  readonly cause: WorkloadCause
}

/**
 * Describes a workload's problem and its consequence. For a stuck update the text adds that the old
 * pods keep serving, which is an important part of the lesson.
 */
export function troubleText(
  { trouble, pods: affected }: { readonly trouble: Trouble; readonly pods: readonly Pod[] },
  { progress, pods, cause }: TroubleContext,
): string {
  const { name, desired } = progress
  const isUpdate =
    cause.kind === 'updated' || cause.kind === 'rolled-back' || cause.kind === 'restarted'
  const versions = new Set(affected.map(revisionHash))
  const serving = pods.filter((pod) => !versions.has(revisionHash(pod)) && isReady(pod)).length
  const some =
    affected.length >= desired && !isUpdate
      ? name
      : `${formatCount(affected.length, 'pod')} of ${name}`
  const then = isUpdate
    ? `so the update of ${name} is stuck.${servingText(serving)}`
    : `so ${some} can't start.`
  switch (trouble.kind) {
    case 'image':
    case 'config':
    case 'program':
      return `${trouble.cause}, ${then}`
    case 'pending': {
      const one = affected.length === 1 ? 'stays' : 'stay'
      const subjectText = desired === 1 ? 'The pod' : formatCount(affected.length, 'pod')
      return `${subjectText} of ${name} ${one} Pending because ${trouble.cause}.`
    }
    default: {
      const subjectText = isUpdate
        ? `The new version of ${name}`
        : affected.length >= desired
          ? name
          : `A pod of ${name}`
      return isUpdate
        ? `${subjectText} ${trouble.cause}, ${then}`
        : `${subjectText} ${trouble.cause}${CONSEQUENCES[trouble.kind]}.`
    }
  }
}

const CONSEQUENCES = {
  memory: ', so it is killed (OOMKilled) and restarted',
  crash: ', so the kubelet waits longer before each restart',
  unready: ', so Services send it no requests',
} as const

function servingText(count: number): string {
  if (count === 0) return ''
  return count === 1 ? ' 1 old pod keeps serving.' : ` ${count} old pods keep serving.`
}

/** Returns a pod's revision hash, which is equal for all pods of one template. */
function revisionHash({ metadata }: Pod): string {
  const labels = metadata.labels ?? {}
  return labels['pod-template-hash'] ?? labels['controller-revision-hash'] ?? ''
}
