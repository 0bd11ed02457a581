import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { parseTime } from '../../api/machinery/time'
import type { Micros } from '../../sim/time'
import { maxRestarts, readySince } from './pod-state'

const deletionCostAnnotation = 'controller.kubernetes.io/pod-deletion-cost'
const phaseOrder: { readonly [phase: string]: number } = { Pending: 0, Unknown: 1, Running: 2 }

/**
 * Chooses the pods to delete when a ReplicaSet scales down, like upstream's `ActivePodsWithRanks`.
 * The order is: unscheduled, pending, not ready, lower deletion cost, more related pods on the
 * node, ready more recently, more restarts, newer. Ages are compared by order of magnitude
 * (LogarithmicScaleDown), with ties broken by uid. `related` are the active pods of all ReplicaSets
 * with the same owner.
 */
export function podsToDelete(
  pods: readonly Pod[],
  related: readonly Pod[],
  count: number,
  now: Micros,
): readonly Pod[] {
  if (count >= pods.length) return pods
  const onNode = new Map<string, number>()
  for (const { spec } of related) {
    if (spec.nodeName) onNode.set(spec.nodeName, (onNode.get(spec.nodeName) ?? 0) + 1)
  }
  const relatedOnNode = (pod: Pod) => onNode.get(pod.spec.nodeName ?? '') ?? 0
  const readyAt = (pod: Pod) => readySince(pod) ?? 0
  const ranked = [...pods].sort(
    (a, b) =>
      byReadiness(a, b) ||
      deletionCost(a) - deletionCost(b) ||
      relatedOnNode(b) - relatedOnNode(a) ||
      (byAge(a, b, readyAt, now) ?? (byRestarts(a, b) || (byAge(a, b, createdAt, now) ?? 0))),
  )
  return ranked.slice(0, count)
}

/**
 * Orders pods for deletion, without deletion cost, node crowding or logarithmic ages. Jobs use this
 * order. Upstream's `ActivePods`.
 */
export function leastUsefulFirst(a: Pod, b: Pod): number {
  return (
    byReadiness(a, b) ||
    (readySince(b) ?? 0) - (readySince(a) ?? 0) ||
    byRestarts(a, b) ||
    createdAt(b) - createdAt(a)
  )
}

function byReadiness(a: Pod, b: Pod): number {
  const phase = (pod: Pod) => phaseOrder[pod.status?.phase ?? ''] ?? 0
  return (
    Number(Boolean(a.spec.nodeName)) - Number(Boolean(b.spec.nodeName)) ||
    phase(a) - phase(b) ||
    Number(isReady(a)) - Number(isReady(b))
  )
}

/** Orders pods by container restarts, most first, and breaks ties by sidecar restarts. */
function byRestarts(a: Pod, b: Pod): number {
  const [first, second] = [maxRestarts(a), maxRestarts(b)]
  return second.containers - first.containers || second.sidecars - first.sidecars
}

/**
 * Orders pods by the order of magnitude of their age, newest first. Within one magnitude the uid
 * decides, and later criteria are ignored. Undefined if the times are equal.
 */
function byAge(a: Pod, b: Pod, timeOf: (pod: Pod) => Micros, now: Micros): number | undefined {
  const [first, second] = [timeOf(a), timeOf(b)]
  if (first === second) return undefined
  const difference = magnitude(now - first) - magnitude(now - second)
  return difference || ((a.metadata.uid ?? '') < (b.metadata.uid ?? '') ? -1 : 1)
}

const createdAt = (pod: Pod): Micros => parseTime(pod.metadata.creationTimestamp ?? '') ?? 0

function deletionCost(pod: Pod): number {
  const text = pod.metadata.annotations?.[deletionCostAnnotation] ?? ''
  return /^(0|-?[1-9]\d*)$/.test(text) ? Number(text) : 0
}

/**
 * Returns the base-2 logarithm of an age in nanoseconds (Go's unit), rounded down, or -1 if the age
 * is not positive.
 */
function magnitude(age: Micros): number {
  if (age <= 0) return -1
  let nanoseconds = age * 1000
  let order = 0
  while (nanoseconds >= 0x1_0000_0000) {
    nanoseconds /= 2
    order++
  }
  return order + 31 - Math.clz32(nanoseconds)
}
