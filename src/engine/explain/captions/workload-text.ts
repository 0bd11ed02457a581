// The sentences of the captions about Deployments, StatefulSets and DaemonSets.
import { formatCount, formatList } from '../../lab/explanations/words'
import { type Statement, statementsOf, wordsOf } from '../statements/statement'
import type { WorkloadProgress } from './workload-progress'

/** Why a workload left its desired state. `nodes` means that the number of a DaemonSet's nodes changed. */
export type WorkloadCause =
  | { readonly kind: 'created' | 'updated' | 'restarted' | 'rolled-back' | 'trouble' }
  | { readonly kind: 'scaled' | 'nodes'; readonly from: number }

/** Whether a cause gave the workload another pod template. */
export function isRollout({ kind }: WorkloadCause): boolean {
  return kind === 'updated' || kind === 'restarted' || kind === 'rolled-back'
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
 * Describes a workload that has reached its desired state. Undefined if there is nothing to report.
 * `newNodes` are the nodes of the pods that were created since the change.
 */
export function doneText(
  cause: WorkloadCause,
  progress: WorkloadProgress,
  newNodes: readonly string[],
): string | undefined {
  const { name, kind, desired } = progress
  const isGrown = !('from' in cause) || cause.from < desired
  if (cause.kind !== 'nodes')
    return isGrown && (desired > 0 || isRollout(cause))
      ? doneStatements(cause, progress).flatMap(wordsOf).join(' ')
      : undefined
  if (!isGrown || newNodes.length === 0) return undefined
  const where = newNodes.length > 3 ? `${newNodes.length} more nodes` : formatList(newNodes)
  return `${kind} ${name} runs a pod on each node that fits, so it started one on ${where} too.`
}

function doneStatements(cause: WorkloadCause, progress: WorkloadProgress): readonly Statement[] {
  const { kind, name, images, desired: count, updated, isOrdered } = progress
  const workload = { kind, name, namespace: '' }
  if (isRollout(cause) && updated < count) return [{ ...progress, kind: 'oldPodsStay', workload }]
  return statementsOf([
    cause.kind === 'trouble' && {
      kind: 'worksNow',
      subjects: [workload],
      hasKinds: false,
      images: [],
    },
    { kind: 'runsImages', workload, images, count },
    cause.kind === 'created' && isOrdered && count > 1 && { kind: 'inOrder', workload },
  ])
}

interface TroubleScope {
  readonly progress: WorkloadProgress
  /** The number of pods that have the problem. */
  readonly affected: number
  /** The number of ready pods with an older template. Undefined unless a rollout is in progress. */
  readonly serving: number | undefined
}

/** Returns the start of a caption about a problem, such as `web isn't ready` or `The update of web is stuck`. */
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
