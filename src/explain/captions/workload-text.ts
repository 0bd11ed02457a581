// The sentences of the captions about Deployments, StatefulSets and DaemonSets.
import { capitalize, formatCount, formatList } from '../../lab/explanations/words'
import { itsPods } from './narrator'
import type { WorkloadProgress } from './workload-progress'

/**
 * The change or problem that moved a workload away from its desired state. `nodes` means that a
 * DaemonSet's node count changed.
 */
export type WorkloadCause =
  | { readonly kind: 'created' | 'updated' | 'restarted' | 'rolled-back' | 'trouble' }
  | { readonly kind: 'scaled' | 'nodes'; readonly from: number }

/** Whether a cause gave the workload another pod template. */
export function isRollout({ kind }: WorkloadCause): boolean {
  return kind === 'updated' || kind === 'restarted' || kind === 'rolled-back'
}

function runs(count: number): string {
  return count === 1 ? 'runs' : 'run'
}

/**
 * Describes a change of a workload's spec. `actor` is a title such as `The autoscaler`, or
 * undefined if the user made the change. Undefined if the change gets no caption.
 */
export function changeClause(
  cause: WorkloadCause,
  [before, after]: readonly [WorkloadProgress | undefined, WorkloadProgress],
  actor: string | undefined,
): readonly [subject: string, predicate: string] | undefined {
  const { kind, name, desired, images } = after
  const by = actor?.endsWith('.js') ? ` by ${actor}` : ''
  switch (cause.kind) {
    case 'created':
      return actor ? [actor, `created ${kind} ${name}`] : [`${kind} ${name}`, 'was created']
    case 'updated':
      return before?.images === images
        ? [`The pod template of ${name}`, `was changed${by}`]
        : [`The image of ${name}`, `was set to ${images}${by}`]
    case 'rolled-back':
      return [name, `was set back to an earlier pod template${by}, with ${images}`]
    case 'restarted':
      return [`A restart of ${name}`, `was requested${by}`]
    case 'scaled': {
      const range = `from ${cause.from} to ${formatCount(desired, 'pod')}`
      if (actor) return [actor, `scaled ${name} ${range}`]
      return [name, `was scaled ${cause.from < desired ? 'up' : 'down'} ${range}`]
    }
    case 'nodes':
    case 'trouble':
      return undefined
  }
}

/** The pods of a workload during a rollout. */
export interface RolloutCounts {
  readonly ready: number
  readonly starting: number
  readonly old: number
}

export function rolloutText({ ready, starting, old }: RolloutCounts): string {
  return `${formatCount(ready, 'new pod')} ready, ${starting} starting, ${old} old.`
}

/**
 * Describes which pods have the latest template, since a partition or OnDelete leaves some on the
 * old one. `predicate` returns the verb phrase for a number of pods.
 */
export function updatedText(
  { desired, updated, partition, isOnDelete }: WorkloadProgress,
  predicate: (count: number) => string,
): string {
  const its = capitalize(itsPods(desired))
  if (desired === 0) return 'It has no pods now.'
  if (updated >= desired) return `${its} ${predicate(desired)}.`
  if (isOnDelete) {
    return `${its} ${predicate(desired)} once you delete ${desired === 1 ? 'it' : 'them'} (OnDelete).`
  }
  const some = `${updated} of its ${formatCount(desired, 'pod')} ${predicate(updated)}`
  return `The partition is ${partition}, so ${updated === 0 ? 'no pod was replaced' : some}.`
}

/**
 * Describes a workload that has reached its desired state. Undefined if there is nothing to report.
 * `newNodes` are the nodes of the pods that were created since the change.
 */
export function doneText(
  cause: WorkloadCause,
  progress: WorkloadProgress,
  newNodes: readonly string[],
): string | undefined {
  const { name, kind, desired, images, isOrdered } = progress
  const pods = `${capitalize(itsPods(desired))} ${runs(desired)}`
  switch (cause.kind) {
    case 'created':
      if (desired === 0) return undefined
      if (isOrdered && desired > 1) {
        return `${name} is ready. ${capitalize(itsPods(desired))} started one after the other, ${name}-0 first.`
      }
      return `${name} is ready. ${pods} ${images}.`
    case 'updated':
      return `${name} was updated. ${updatedText(progress, (count) => `${runs(count)} ${images}`)}`
    case 'rolled-back':
      return `${name} was rolled back. ${updatedText(progress, (count) => `${runs(count)} ${images} again`)}`
    case 'restarted':
      return `${name} was restarted. ${updatedText(progress, (count) => `${count === 1 ? 'is' : 'are'} new`)}`
    case 'trouble':
      if (desired === 0) return undefined
      return `${name} is ready again. ${pods} ${images}.`
    case 'scaled':
      if (cause.from >= desired) return undefined
      return `${name} is ready. ${pods} ${images}.`
    case 'nodes': {
      if (cause.from >= desired || newNodes.length === 0) return undefined
      const where = newNodes.length > 3 ? `${newNodes.length} more nodes` : formatList(newNodes)
      return `${kind} ${name} runs a pod on each node that fits, so it started one on ${where} too.`
    }
  }
}

interface TroubleScope {
  readonly progress: WorkloadProgress
  /** The number of pods that have the problem. */
  readonly affected: number
  /** The number of ready pods with an older template. Undefined unless a rollout is in progress. */
  readonly serving: number | undefined
}

/** Returns a clause about what has a workload's problem. In a stuck update, old pods keep serving. */
export function troubleLead({
  progress: { name, desired },
  affected,
  serving,
}: TroubleScope): string {
  if (serving === 0) return `The update of ${name} is stuck`
  if (serving)
    return `The update of ${name} is stuck, and ${formatCount(serving, 'old pod')} ${serving === 1 ? 'keeps' : 'keep'} serving`
  if (affected >= desired) return `${name} isn't ready`
  return `${formatCount(affected, 'pod')} of ${name} ${affected === 1 ? "isn't" : "aren't"} ready`
}
