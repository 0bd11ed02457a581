import { asTerminating } from '../../../api/custom-resources/definition/conditions'
import type { CustomResourceDefinition } from '../../../api/generated/apiextensions-v1'
import type { Namespace, Pod } from '../../../api/generated/core-v1'
import type { DeleteOptions, Status } from '../../../api/generated/meta-v1'
import { conflictStatus, type GroupName } from '../../../api/machinery/status'
import { formatTime, parseTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import { seconds } from '../../../sim/time'

/** The effect of a DELETE on an object in its current state. */
export type DeletionPlan =
  | { readonly type: 'refuse'; readonly status: Status }
  /** The object is already being deleted, and the request changes nothing. */
  | { readonly type: 'pending' }
  /**
   * Marks the object for deletion by storing a deletionTimestamp. If `removes` is set, a second
   * write removes the object immediately; otherwise it remains until its finalizers or its kubelet
   * are done.
   */
  | { readonly type: 'mark'; readonly object: KubeObject; readonly removes: boolean }
  | { readonly type: 'remove' }

export interface DeletionInput {
  readonly current: KubeObject
  readonly options: DeleteOptions
  readonly resource: GroupName
  /** The wall-clock time of the deletion, in microseconds. */
  readonly now: number
}

const orphanFinalizer = 'orphan'
const foregroundFinalizer = 'foregroundDeletion'

/** The resources whose default propagation policy is `Orphan`, as `plural.group`. */
const orphansByDefault: ReadonlySet<string> = new Set(['jobs.batch', 'replicationcontrollers.'])
/** The resources that do not support garbage collection, so their propagation policy is ignored. */
const withoutGarbageCollection: ReadonlySet<string> = new Set(['events.', 'events.events.k8s.io'])

/**
 * Plans a deletion by the rules of upstream's generic registry: `BeforeDelete` and
 * `updateForGracefulDeletionAndFinalizers`.
 */
export function planDeletion(deletion: DeletionInput): DeletionPlan {
  const { current, resource } = deletion
  const rejection = checkPreconditions(deletion)
  if (rejection) return { type: 'refuse', status: rejection }
  if (resource.group === '' && resource.name === 'namespaces') return planNamespace(deletion)
  if (resource.group === 'apiextensions.k8s.io' && !current.metadata.deletionTimestamp) {
    const object = asTerminating(current as CustomResourceDefinition, formatTime(deletion.now))
    return { type: 'mark', object, removes: false }
  }
  const before = current.metadata.finalizers ?? []
  if (resource.group === '' && resource.name === 'pods' && !hasNoGraceLeft(current)) {
    const graceful = planGraceful(deletion)
    if (graceful === 'pending') return { type: 'pending' }
    const finalizers = finalizersFor(deletion, before)
    const metadata = withFinalizers(graceful, finalizers)
    const hasGracePeriod = (metadata.deletionGracePeriodSeconds ?? 0) > 0
    const removes = finalizers.length === 0 && !hasGracePeriod
    return { type: 'mark', object: { ...current, metadata }, removes }
  }
  const finalizers = finalizersFor(deletion, before)
  // Upstream first writes the object without its last finalizer and then removes it. One write is
  // used here, because a crash between the two would leave an object that is never removed.
  if (finalizers.length === 0) return { type: 'remove' }
  const marked = markAsDeleting(deletion)
  if (marked === current.metadata && finalizers === before) return { type: 'pending' }
  const object = { ...current, metadata: withFinalizers(marked, finalizers) }
  return { type: 'mark', object, removes: false }
}

type Meta = KubeObject['metadata']

function checkPreconditions(deletion: DeletionInput): Status | undefined {
  const { current, options, resource } = deletion
  const { preconditions } = options
  if (!preconditions) return undefined
  const { uid = '', resourceVersion = '', name } = current.metadata
  const conflict = (field: string, expected: string, actual: string, guess: string) =>
    conflictStatus(
      { group: resource.group, name: current.kind ?? '' },
      name,
      `the ${field} in the precondition (${expected}) does not match the ${field} in record (${actual}). The object might have been ${guess}`,
    )
  if (preconditions.uid !== undefined && preconditions.uid !== uid) {
    return conflict('UID', preconditions.uid, uid, 'deleted and then recreated')
  }
  const expected = preconditions.resourceVersion
  if (expected !== undefined && expected !== resourceVersion) {
    return conflict('ResourceVersion', expected, resourceVersion, 'modified')
  }
  return undefined
}

/**
 * Whether an object is marked for deletion with a zero grace period, as when a server crashed
 * between marking and removing it.
 */
function hasNoGraceLeft({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp !== undefined && !metadata.deletionGracePeriodSeconds
}

/**
 * Returns a pod's metadata with its deletion deadline. A later delete can shorten the grace period
 * but not extend it; `pending` means that nothing changes.
 */
function planGraceful(deletion: DeletionInput): Meta | 'pending' {
  const { current, options, now } = deletion
  const { metadata } = current
  const requested = options.gracePeriodSeconds
  if (metadata.deletionTimestamp !== undefined) {
    const currentPeriod = metadata.deletionGracePeriodSeconds ?? 0
    if (requested === undefined || requested >= currentPeriod) return 'pending'
    const startedAt = (parseTime(metadata.deletionTimestamp) ?? now) - seconds(currentPeriod)
    return {
      ...metadata,
      deletionTimestamp: formatTime(startedAt + seconds(requested)),
      deletionGracePeriodSeconds: requested,
    }
  }
  const period = podGracePeriod(current as Pod, requested)
  return withNextGeneration({
    ...metadata,
    deletionTimestamp: formatTime(now + seconds(period)),
    deletionGracePeriodSeconds: period,
  })
}

function podGracePeriod(pod: Pod, requested: number | undefined): number {
  const phase = pod.status?.phase
  if (!pod.spec?.nodeName || phase === 'Failed' || phase === 'Succeeded') return 0
  const period = requested ?? pod.spec.terminationGracePeriodSeconds ?? 0
  return period < 0 ? 1 : period
}

/**
 * Marks metadata for deletion with a zero grace period, like upstream's `markAsDeleting`. Returns
 * the same metadata if it is already marked that way.
 */
function markAsDeleting(deletion: DeletionInput): Meta {
  const { metadata } = deletion.current
  if (metadata.deletionTimestamp !== undefined && metadata.deletionGracePeriodSeconds === 0) {
    return metadata
  }
  const deletionTimestamp = metadata.deletionTimestamp ?? formatTime(deletion.now)
  const marked = { ...metadata, deletionTimestamp, deletionGracePeriodSeconds: 0 }
  return metadata.deletionTimestamp === undefined ? withNextGeneration(marked) : marked
}

function withNextGeneration(metadata: Meta): Meta {
  const { generation } = metadata
  return generation ? { ...metadata, generation: generation + 1 } : metadata
}

function withFinalizers(metadata: Meta, finalizers: readonly string[]): Meta {
  if (metadata.finalizers === finalizers) return metadata
  if (finalizers.length > 0) return { ...metadata, finalizers }
  if (metadata.finalizers === undefined) return metadata
  const { finalizers: _, ...rest } = metadata
  return rest
}

/**
 * Returns the finalizers with `orphan` or `foregroundDeletion` set to match the propagation policy.
 * Returns `before` itself if nothing changes.
 */
function finalizersFor(deletion: DeletionInput, before: readonly string[]): readonly string[] {
  const policy = propagationPolicyOf(deletion, before)
  const others = before.filter((name) => name !== orphanFinalizer && name !== foregroundFinalizer)
  if (policy === 'orphan') others.push(orphanFinalizer)
  else if (policy === 'foreground') others.push(foregroundFinalizer)
  const same = others.length === before.length && others.every((name) => before.includes(name))
  return same ? before : others
}

function propagationPolicyOf(
  deletion: DeletionInput,
  before: readonly string[],
): 'orphan' | 'foreground' | 'background' {
  const { options, resource } = deletion
  const name = `${resource.name}.${resource.group}`
  if (withoutGarbageCollection.has(name)) return 'background'
  if (options.orphanDependents !== undefined) {
    return options.orphanDependents ? 'orphan' : 'background'
  }
  switch (options.propagationPolicy) {
    case 'Orphan':
      return 'orphan'
    case 'Foreground':
      return 'foreground'
    case 'Background':
      return 'background'
  }
  if (before.includes(orphanFinalizer)) return 'orphan'
  if (before.includes(foregroundFinalizer)) return 'foreground'
  return orphansByDefault.has(name) ? 'orphan' : 'background'
}

/**
 * Plans a namespace's deletion. The namespace stays Terminating until the namespace controller has
 * emptied it and removed its finalizer.
 */
function planNamespace(deletion: DeletionInput): DeletionPlan {
  const namespace = deletion.current as Namespace
  const pendingContent = (namespace.spec?.finalizers?.length ?? 0) > 0
  if (namespace.metadata.deletionTimestamp === undefined) {
    const before = namespace.metadata.finalizers ?? []
    const finalizers = finalizersFor(deletion, before)
    const deletionTimestamp = formatTime(deletion.now)
    const metadata = withFinalizers({ ...namespace.metadata, deletionTimestamp }, finalizers)
    const status = { ...namespace.status, phase: 'Terminating' }
    const removes = !pendingContent && finalizers.length === 0
    return { type: 'mark', object: { ...namespace, metadata, status } as KubeObject, removes }
  }
  if (pendingContent || (namespace.metadata.finalizers?.length ?? 0) > 0) return { type: 'pending' }
  return { type: 'remove' }
}
