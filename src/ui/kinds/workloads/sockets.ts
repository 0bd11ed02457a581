// A workload's sockets: one for each replica that it wants, filled as its controller sees them.
import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import { readyCondition } from '#engine/api/machinery/conditions'
import { type KubeObject, keyOf } from '#engine/api/object'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import type { KindProgress } from '../kind'
import { byAge } from '../objects/by-age'
import { podView } from '../pod/state'

/** A workload that wants more replicas has a bar instead. */
export const SOCKETS_MAX = 10

export interface Replicas {
  readonly kind: string
  readonly uid: string
  readonly wanted: number
  readonly ready: number
  readonly firstOrdinal: number
}

export type SlotState = 'full' | 'starting' | 'unready' | 'empty'

export interface PodSlot {
  readonly state: SlotState
  /** The pod's `namespace/name`. Undefined if the socket is empty. */
  readonly pod?: string
  /** True if a rollout is replacing the pod's revision. */
  readonly isOld?: boolean
}

/** Undefined unless the object keeps a number of pods running. */
export function replicasOf(object: KubeObject, progress?: KindProgress): Replicas | undefined {
  if (progress?.label !== 'ready') return undefined
  const { kind = '', metadata, spec } = object as StatefulSet
  const counts = { wanted: progress.desired, ready: progress.done }
  return { kind, uid: metadata.uid ?? '', ...counts, firstOrdinal: spec?.ordinals?.start ?? 0 }
}

/**
 * Returns the `wanted` sockets, followed by the pods beyond them, such as a rollout's surge. A
 * terminating pod keeps a StatefulSet's ordinal or a DaemonSet's node, but no ReplicaSet counts it.
 */
export function socketsOf(
  { kind, wanted, firstOrdinal }: Pick<Replicas, 'kind' | 'wanted' | 'firstOrdinal'>,
  pods: readonly Pod[],
  isOld: (pod: Pod) => boolean,
): readonly PodSlot[] {
  const isActive = (pod: Pod) => !pod.metadata.deletionTimestamp && !isPodTerminal(pod)
  const counted = kind === 'StatefulSet' || kind === 'DaemonSet' ? pods : pods.filter(isActive)
  const rank = ({ state, isOld }: PodSlot) => (state === 'full' ? 0 : 2) + Number(isOld)
  const filled = counted
    .toSorted(byAge)
    .map((pod): PodSlot => ({ state: stateOf(pod), pod: keyOf(pod), isOld: isOld(pod) }))
    .sort((a, b) => rank(a) - rank(b))
  const at = (index: number) =>
    kind === 'StatefulSet'
      ? filled.find(({ pod }) => pod?.endsWith(`-${firstOrdinal + index}`))
      : filled[index]
  const sockets = Array.from({ length: wanted }, (_, i): PodSlot => at(i) ?? { state: 'empty' })
  return [...sockets, ...filled.filter((one) => !sockets.includes(one))]
}

function stateOf(pod: Pod): SlotState {
  const ready = readyCondition(pod)
  if (pod.metadata.deletionTimestamp) return 'unready'
  if (ready?.status === 'True') return 'full'
  const { state, word, restarts } = podView(pod, { nodeReady: 'True' })
  // The condition changes after the containers have started only if the pod has been ready.
  const wasReady = pod.status?.containerStatuses?.every(
    ({ state }) =>
      state?.running && (state.running.startedAt ?? '') < (ready?.lastTransitionTime ?? ''),
  )
  const isOnItsWay = word === 'Pending' || state === 'creating' || state === 'running'
  return isOnItsWay && restarts === 0 && !wasReady ? 'starting' : 'unready'
}
