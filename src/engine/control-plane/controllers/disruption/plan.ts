// Computes a PodDisruptionBudget's status. Upstream's `buildDisruptedPodMap`, `updatePdbStatus` and
// `failSafe`.
import type { Pod } from '../../../api/generated/core-v1'
import type { Condition } from '../../../api/generated/meta-v1'
import type {
  PodDisruptionBudget,
  PodDisruptionBudgetStatus,
} from '../../../api/generated/policy-v1'
import { isReady } from '../../../api/machinery/conditions'
import { scaledValue } from '../../../api/machinery/int-or-string'
import { parseTime } from '../../../api/machinery/time'
import { type Micros, minutes } from '../../../sim/time'

/**
 * If a pod is not deleted within this time after its eviction was admitted, it no longer counts as
 * disrupted.
 */
const deletionTimeout: Micros = minutes(2)

/**
 * Whether the budget's expected pod count is the scale of the pods' controllers. Otherwise it is
 * the number of matching pods.
 */
export const usesControllerScale = ({ spec }: PodDisruptionBudget): boolean =>
  spec.maxUnavailable !== undefined || typeof spec.minAvailable === 'string'

/** Returns how many of the `expected` pods must stay healthy under the budget. */
export function desiredHealthyOf({ spec }: PodDisruptionBudget, expected: number): number {
  const { maxUnavailable, minAvailable } = spec
  if (maxUnavailable !== undefined) {
    return Math.max(0, expected - (scaledValue(maxUnavailable, expected, 'up') ?? 0))
  }
  return typeof minAvailable === 'string'
    ? (scaledValue(minAvailable, expected, 'up') ?? 0)
    : (minAvailable ?? 0)
}

export interface BudgetView {
  readonly pods: readonly Pod[]
  readonly expected: number
  /** The number of pods that must stay healthy. */
  readonly desiredHealthy: number
  readonly wall: Micros
  readonly now: string
}

/**
 * Computes the budget's status (CM10). `recheck` is the delay until the next entry of
 * `disruptedPods` expires, and undefined if there is none.
 */
export function budgetStatus(
  pdb: PodDisruptionBudget,
  { pods, expected, desiredHealthy, wall, now }: BudgetView,
): {
  readonly status: PodDisruptionBudgetStatus
  readonly recheck: Micros | undefined
  /** Pods whose eviction was admitted but that were not deleted within the timeout. */
  readonly notDeleted: readonly Pod[]
} {
  const notDeleted: Pod[] = []
  const disrupted: { [name: string]: string } = {}
  let recheck: Micros | undefined
  let currentHealthy = 0
  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp) continue
    const { name } = pod.metadata
    const since = pdb.status?.disruptedPods?.[name]
    const left = since === undefined ? 0 : (parseTime(since) ?? 0) + deletionTimeout - wall
    if (since !== undefined && left > 0) {
      disrupted[name] = since
      recheck = Math.min(recheck ?? left, left)
      continue
    }
    if (since !== undefined) notDeleted.push(pod)
    if (isReady(pod)) currentHealthy++
  }
  const allowed = expected <= 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy)
  const { generation } = pdb.metadata
  const reason = allowed > 0 ? 'SufficientPods' : 'InsufficientPods'
  return {
    recheck,
    notDeleted,
    status: {
      ...(generation && { observedGeneration: generation }),
      ...(Object.keys(disrupted).length > 0 && { disruptedPods: disrupted }),
      disruptionsAllowed: allowed,
      currentHealthy,
      desiredHealthy,
      expectedPods: expected,
      conditions: [condition(pdb, { isAllowed: allowed > 0, reason, message: '' }, now)],
    },
  }
}

/**
 * Returns the fail-safe status, which allows no disruptions. Used when the expected pod count can't
 * be determined.
 */
export function failSafeStatus(
  pdb: PodDisruptionBudget,
  message: string,
  now: string,
): PodDisruptionBudgetStatus {
  const before = pdb.status ?? { currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 }
  const failed = { isAllowed: false, reason: 'SyncFailed', message }
  return { ...before, disruptionsAllowed: 0, conditions: [condition(pdb, failed, now)] }
}

function condition(
  pdb: PodDisruptionBudget,
  to: { readonly isAllowed: boolean; readonly reason: string; readonly message: string },
  now: string,
): Condition {
  const { isAllowed, reason, message } = to
  const old = pdb.status?.conditions?.find(({ type }) => type === 'DisruptionAllowed')
  const status = isAllowed ? 'True' : 'False'
  return {
    type: 'DisruptionAllowed',
    status,
    observedGeneration: pdb.metadata.generation,
    lastTransitionTime: old?.status === status ? old.lastTransitionTime : now,
    reason,
    message,
  }
}
