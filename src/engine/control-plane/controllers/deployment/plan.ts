// Decides the sizes of a Deployment's ReplicaSets. Upstream's `reconcileNewReplicaSet`,
// `reconcileOldReplicaSets`, `scale` and `cleanupDeployment`.
import type { Deployment, ReplicaSet } from '../../../api/generated/apps-v1'
import type { PodTemplateSpec } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { fenceposts } from '../../../api/workloads/fenceposts'
import { annotatedDesiredReplicas, annotatedMaxReplicas, templateHashLabel } from './annotations'

/** Scales the ReplicaSet `name` to `to` replicas. The steps of a plan are applied in order. */
export interface ScaleStep {
  readonly name: string
  readonly to: number
}

export const replicasOf = (rs: ReplicaSet): number => rs.spec.replicas ?? 1
export const desiredReplicas = (d: Deployment): number => d.spec.replicas ?? 1
export const isRollingUpdate = (d: Deployment): boolean => d.spec.strategy?.type !== 'Recreate'

const sum = (sets: readonly ReplicaSet[], of: (rs: ReplicaSet) => number): number =>
  sets.reduce((total, rs) => total + of(rs), 0)

export const totalReplicas = (sets: readonly ReplicaSet[]): number => sum(sets, replicasOf)
export const actualReplicas = (sets: readonly ReplicaSet[]): number =>
  sum(sets, (rs) => rs.status?.replicas ?? 0)
export const availableReplicas = (sets: readonly ReplicaSet[]): number =>
  sum(sets, (rs) => rs.status?.availableReplicas ?? 0)
export const readyReplicas = (sets: readonly ReplicaSet[]): number =>
  sum(sets, (rs) => rs.status?.readyReplicas ?? 0)
export const activeSets = (sets: readonly ReplicaSet[]): readonly ReplicaSet[] =>
  sets.filter((rs) => replicasOf(rs) > 0)

/** Returns the Deployment's resolved `maxUnavailable`, capped at its desired replicas. */
export function maxUnavailable(d: Deployment): number {
  return Math.min(fenceposts(d).unavailable, desiredReplicas(d))
}

/** Orders ReplicaSets oldest first, and by name if they were created in the same second. */
export function byAge(a: ReplicaSet, b: ReplicaSet): number {
  const [x, y] = [a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? '']
  if (x !== y) return x < y ? -1 : 1
  return a.metadata.name < b.metadata.name ? -1 : a.metadata.name > b.metadata.name ? 1 : 0
}

/**
 * Splits ReplicaSets into the current one, which has the Deployment's template, and the old ones.
 * If several have the template, the oldest is current; if none has it, `current` is undefined.
 */
export function splitReplicaSets(
  d: Deployment,
  sets: readonly ReplicaSet[],
): { readonly current: ReplicaSet | undefined; readonly old: readonly ReplicaSet[] } {
  const current = [...sets]
    .sort(byAge)
    .find((rs) => sameTemplate(rs.spec.template, d.spec.template))
  return { current, old: sets.filter((rs) => rs !== current) }
}

/** Whether two pod templates are equal, ignoring the `pod-template-hash` label. */
export function sameTemplate(
  a: PodTemplateSpec | undefined,
  b: PodTemplateSpec | undefined,
): boolean {
  if (!a || !b || !semanticEqual(a.spec, b.spec)) return false
  const { labels: labelsA, ...restA } = a.metadata ?? {}
  const { labels: labelsB, ...restB } = b.metadata ?? {}
  return semanticEqual(restA, restB) && semanticEqual(withoutHash(labelsA), withoutHash(labelsB))
}

function withoutHash(labels: { readonly [key: string]: string } | undefined): object {
  const { [templateHashLabel]: _hash, ...rest } = labels ?? {}
  return rest
}

/**
 * Returns the size that the new ReplicaSet may have without the Deployment exceeding `maxSurge`.
 */
export function newReplicaSetSize(
  d: Deployment,
  all: readonly ReplicaSet[],
  current: number,
): number {
  const desired = desiredReplicas(d)
  if (!isRollingUpdate(d)) return desired
  const allowance = desired + fenceposts(d).surge - totalReplicas(all)
  if (allowance <= 0) return current
  return current + Math.min(allowance, desired - current)
}

/**
 * Plans the next steps of a rolling update: scales the new ReplicaSet up if `maxSurge` allows it,
 * and otherwise scales the old ReplicaSets down.
 */
export function planRollingUpdate(
  d: Deployment,
  current: ReplicaSet,
  old: readonly ReplicaSet[],
): readonly ScaleStep[] {
  const desired = desiredReplicas(d)
  const size = replicasOf(current)
  const { name } = current.metadata
  if (size > desired) return [{ name, to: desired }]
  if (size < desired) {
    const to = newReplicaSetSize(d, [...old, current], size)
    if (to !== size) return [{ name, to }]
  }
  return planScaleDown(d, current, activeSets(old))
}

function planScaleDown(
  d: Deployment,
  current: ReplicaSet,
  old: readonly ReplicaSet[],
): readonly ScaleStep[] {
  if (old.length === 0) return []
  const minAvailable = desiredReplicas(d) - maxUnavailable(d)
  const newUnavailable = replicasOf(current) - (current.status?.availableReplicas ?? 0)
  const maxScaleDown = totalReplicas([...old, current]) - minAvailable - newUnavailable
  if (maxScaleDown <= 0) return []
  const oldest = [...old].sort(byAge)
  const sizes = new Map(oldest.map((rs) => [rs, replicasOf(rs)]))
  const steps: ScaleStep[] = []
  const shrink = (rs: ReplicaSet, by: number) => {
    const to = (sizes.get(rs) ?? 0) - by
    sizes.set(rs, to)
    steps.push({ name: rs.metadata.name, to })
  }
  let left = maxScaleDown
  for (const rs of oldest) {
    const unhealthy = replicasOf(rs) - (rs.status?.availableReplicas ?? 0)
    // The ReplicaSet's status lags behind its spec, so the number of available pods is not known
    // yet.
    if (left > 0 && unhealthy < 0) return steps
    const by = Math.min(left, unhealthy)
    if (by <= 0) continue
    shrink(rs, by)
    left -= by
  }
  left = availableReplicas([...old, current]) - minAvailable
  for (const rs of oldest) {
    const by = Math.min(left, sizes.get(rs) ?? 0)
    if (by <= 0) continue
    shrink(rs, by)
    left -= by
  }
  return steps
}

/**
 * Plans the scaling after a change of `spec.replicas`, distributed proportionally over the active
 * ReplicaSets.
 */
export function planScaling(
  d: Deployment,
  current: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): readonly ScaleStep[] {
  const desired = desiredReplicas(d)
  const single = activeOrLatest(current, old)
  if (single) return [{ name: single.metadata.name, to: desired }]
  if (current && isSaturated(d, current)) {
    return activeSets(old).map(({ metadata }) => ({ name: metadata.name, to: 0 }))
  }
  if (!isRollingUpdate(d)) return []
  const active = activeSets(current ? [...old, current] : old)
  const allowed = desired > 0 ? desired + fenceposts(d).surge : 0
  const toAdd = allowed - totalReplicas(active)
  const sorted = [...active].sort(
    (a, b) => replicasOf(b) - replicasOf(a) || (toAdd > 0 ? byAge(b, a) : byAge(a, b)),
  )
  let added = 0
  const sizes = sorted.map((rs) => {
    const share = proportion(d, rs, toAdd, added)
    added += share
    return replicasOf(rs) + share
  })
  if (toAdd !== 0 && sizes[0] !== undefined) sizes[0] = Math.max(0, sizes[0] + toAdd - added)
  return sorted.map((rs, i) => ({ name: rs.metadata.name, to: sizes[i] as number }))
}

function activeOrLatest(
  current: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): ReplicaSet | undefined {
  const active = activeSets(current ? [...old, current] : old)
  if (active.length > 1) return undefined
  if (active.length === 1) return active[0]
  return current ?? [...old].sort(byAge).at(-1)
}

function isSaturated(d: Deployment, current: ReplicaSet): boolean {
  const desired = desiredReplicas(d)
  return (
    replicasOf(current) === desired &&
    annotatedDesiredReplicas(current) === desired &&
    (current.status?.availableReplicas ?? 0) === desired
  )
}

function proportion(d: Deployment, rs: ReplicaSet, toAdd: number, added: number): number {
  const size = replicasOf(rs)
  if (size === 0 || toAdd === 0 || toAdd === added) return 0
  const left = toAdd - added
  const share = fraction(d, rs)
  return toAdd > 0 ? Math.min(share, left) : Math.max(share, left)
}

function fraction(d: Deployment, rs: ReplicaSet): number {
  const desired = desiredReplicas(d)
  const size = replicasOf(rs)
  if (desired === 0) return -size
  const previousMax = annotatedMaxReplicas(rs) || (d.status?.replicas ?? 0)
  if (previousMax === 0) return 0
  return roundHalfAway((size * (desired + fenceposts(d).surge)) / previousMax) - size
}

const roundHalfAway = (x: number): number => (x < 0 ? -Math.round(-x) : Math.round(x))

/** Whether the Deployment's `spec.replicas` has changed since its ReplicaSets were last scaled. */
export function isScalingEvent(d: Deployment, sets: readonly ReplicaSet[]): boolean {
  return activeSets(sets).some((rs) => {
    const desired = annotatedDesiredReplicas(rs)
    return desired !== undefined && desired !== desiredReplicas(d)
  })
}

/**
 * Returns the old ReplicaSets to delete: those beyond `revisionHistoryLimit`, lowest revision
 * first, if they have no pods.
 */
export function planCleanup(
  d: Deployment,
  old: readonly ReplicaSet[],
  revisionOf: (rs: ReplicaSet) => bigint,
): readonly ReplicaSet[] {
  const limit = d.spec.revisionHistoryLimit ?? 10
  const alive = old.filter((rs) => !rs.metadata.deletionTimestamp)
  const excess = alive.length - limit
  if (excess <= 0) return []
  return alive
    .sort((a, b) => Number(revisionOf(a) - revisionOf(b)) || byAge(a, b))
    .slice(0, excess)
    .filter(
      (rs) =>
        (rs.status?.replicas ?? 0) === 0 &&
        replicasOf(rs) === 0 &&
        (rs.metadata.generation ?? 0) <= (rs.status?.observedGeneration ?? 0),
    )
}
