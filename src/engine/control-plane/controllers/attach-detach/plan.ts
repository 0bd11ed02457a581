// Decides whether a volume is attached to a node or detached from it: the attach/detach
// controller's `reconciler`.
import type { Node, Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { managedAttachAnnotation, maxWaitForUnmountSeconds } from '../../../api/storage/attachments'
import { hasAnnotation } from '../../../api/storage/claims'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import { type Micros, seconds } from '../../../sim/time'
import { outOfServiceTaint } from '../pod-state'
import type { VolumeOperation, VolumeState } from './volume-states'

/** Why a volume may be detached: the node has unmounted it, or the controller stops waiting. */
export type DetachReason = 'unmounted' | 'timeout' | 'outOfService'

export type AttachPlan =
  | { readonly type: 'none' }
  | { readonly type: 'attach' }
  | { readonly type: 'detach'; readonly reason: DetachReason }
  | { readonly type: 'reportMultiAttach' }
  | { readonly type: 'backOff'; readonly until: Micros }
  /** `until` is when an unready node loses the volume. Undefined if it never does. */
  | { readonly type: 'waitForUnmount'; readonly until: Micros | undefined }

export interface AttachView {
  /** The states of the same volume on the other nodes. */
  readonly others: readonly VolumeState[]
  /** Undefined if the Node doesn't exist. */
  readonly node: Node | undefined
  readonly now: Micros
  readonly isForceDetachDisabled: boolean
}

const none: AttachPlan = { type: 'none' }

export function planAttachment(state: VolumeState, view: AttachView): AttachPlan {
  const rivals = state.volume.allowsMultiAttach ? [] : view.others
  if (state.running || rivals.some(({ running }) => running)) return none
  if (state.pods.size === 0) return state.attachment === 'detached' ? none : planDetach(state, view)
  if (state.attachment === 'attached') return none
  if (!view.node || !hasAnnotation(view.node, managedAttachAnnotation)) return none
  // Of two uncertain attachments, both may be retried, so that the driver decides between them.
  const isTaken = rivals.some(
    ({ attachment }) => attachment !== 'detached' && attachment !== state.attachment,
  )
  if (isTaken) return state.hasReportedMultiAttach ? none : { type: 'reportMultiAttach' }
  return backOff(state, 'attach', view.now) ?? { type: 'attach' }
}

function planDetach(
  state: VolumeState,
  { node, now, isForceDetachDisabled }: AttachView,
): AttachPlan {
  const detach = (reason: DetachReason): AttachPlan =>
    backOff(state, 'detach', now) ?? { type: 'detach', reason }
  if (!state.isInUse) return detach('unmounted')
  if (node?.spec.taints?.some(({ key }) => key === outOfServiceTaint)) return detach('outOfService')
  if (isForceDetachDisabled) return { type: 'waitForUnmount', until: undefined }
  const until = (state.detachRequestedAt ?? now) + seconds(maxWaitForUnmountSeconds)
  return now >= until && !isReady(node) ? detach('timeout') : { type: 'waitForUnmount', until }
}

function backOff(
  { failure }: VolumeState,
  operation: VolumeOperation,
  now: Micros,
): AttachPlan | undefined {
  if (failure?.operation !== operation || now >= failure.retryAt) return undefined
  return { type: 'backOff', until: failure.retryAt }
}

/**
 * Whether a pod needs its volumes: the opposite of upstream's `IsPodTerminated`. A deleted pod on a
 * dead node still does, because its last status has running containers.
 */
export function needsVolumes(pod: Pod): boolean {
  if (isPodTerminal(pod)) return false
  if (!pod.metadata.deletionTimestamp) return true
  const { initContainerStatuses, containerStatuses, ephemeralContainerStatuses } = pod.status
  return [initContainerStatuses, containerStatuses, ephemeralContainerStatuses].some((statuses) =>
    statuses?.some(({ state }) => !state?.terminated && !state?.waiting),
  )
}

/** Returns what keeps a volume from `pod`. Pods in other namespaces are only counted. */
export function multiAttachDetail(pod: Pod, users: readonly Pod[]): string {
  if (users.length === 0) {
    return "Volume is already exclusively attached to one node and can't be attached to another"
  }
  const names = users
    .filter(({ metadata }) => metadata.namespace === pod.metadata.namespace)
    .map(({ metadata }) => metadata.name)
  const hidden = users.length - names.length
  const parts = [
    ...(names.length > 0 ? [`pod(s) ${names.join(', ')}`] : []),
    ...(hidden > 0 ? [`${hidden} pod(s) in different namespaces`] : []),
  ]
  return `Volume is already used by ${parts.join(' and ')}`
}
