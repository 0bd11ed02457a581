// The cluster autoscaler's drainability rules: which pods block the removal of their node.
import type { Pod } from '../../../api/generated/core-v1'
import type { PodDisruptionBudget } from '../../../api/generated/policy-v1'
import { selectorMatches } from '../../../api/machinery/selectors'
import { controllerOf } from '../../../api/object'
import { type Micros, minutes } from '../../../sim/time'
import type { AutoscalerSettings } from './options'
import { ageOf, isExpendable } from './pod-filters'

const safeToEvict = 'cluster-autoscaler.kubernetes.io/safe-to-evict'
const safeVolumes = 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes'
const mirror = 'kubernetes.io/config.mirror'
/** --blocking-system-pod-distruption-timeout: the age until which a kube-system pod keeps its node. */
const systemPodTimeout: Micros = minutes(60)

interface DrainContext
  extends Pick<AutoscalerSettings, 'skipNodesWithLocalStorage' | 'skipNodesWithSystemPods'> {
  /** The wall-clock time. */
  readonly now: Micros
}

/**
 * Whether a drain skips the pod: it is terminated, being deleted, expendable, a DaemonSet pod or a
 * mirror pod.
 */
export function isSkippedByDrain(pod: Pod): boolean {
  const { phase } = pod.status
  const isTerminated = phase === 'Succeeded' || phase === 'Failed'
  const { annotations = {}, deletionTimestamp } = pod.metadata
  const isNodeBound = controllerOf(pod)?.kind === 'DaemonSet' || annotations[mirror] !== undefined
  return isTerminated || isNodeBound || isExpendable(pod) || deletionTimestamp !== undefined
}

/**
 * Returns why a pod blocks the removal of its node, as upstream's `BlockingPodReason`. Undefined if
 * the pod can be evicted.
 */
export function blockerOf(
  pod: Pod,
  budgets: readonly PodDisruptionBudget[],
  { skipNodesWithLocalStorage, skipNodesWithSystemPods, now }: DrainContext,
): string | undefined {
  const { annotations = {}, namespace } = pod.metadata
  const isSafe = annotations[safeToEvict] === 'true'
  // A pod that is safe to evict on completion keeps its node for as long as it runs.
  if (['false', 'on-completion'].includes(annotations[safeToEvict] ?? ''))
    return 'NotSafeToEvictAnnotation'
  const matching = budgets.filter((budget) => covers(budget, pod))
  if (!isSafe) {
    if (!controllerOf(pod)) return 'NotReplicated'
    if (skipNodesWithSystemPods && namespace === 'kube-system' && matching.length === 0) {
      return ageOf(pod, now) > systemPodTimeout ? undefined : 'UnmovableKubeSystemPod'
    }
    if (skipNodesWithLocalStorage && hasLocalStorage(pod)) return 'LocalStorageRequested'
  }
  const isBlocked = matching.some(({ status }) => (status?.disruptionsAllowed ?? 0) < 1)
  return isBlocked ? 'NotEnoughPdb' : undefined
}

function covers({ metadata, spec }: PodDisruptionBudget, pod: Pod): boolean {
  return (
    metadata.namespace === pod.metadata.namespace &&
    selectorMatches(spec.selector, pod.metadata.labels)
  )
}

function hasLocalStorage({ metadata, spec }: Pod): boolean {
  const safe = new Set(metadata.annotations?.[safeVolumes]?.split(',').map((name) => name.trim()))
  return (spec.volumes ?? []).some(({ name, emptyDir, hostPath }) => {
    const isLocal = hostPath !== undefined || (emptyDir && emptyDir.medium !== 'Memory')
    return isLocal && !safe.has(name)
  })
}
