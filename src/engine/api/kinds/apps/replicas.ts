// Defaulting and validation shared by the workload kinds (`pkg/apis/apps/validation`).

import type { DeploymentStrategy, RollingUpdateDeployment } from '../../generated/apps-v1'
import type { PodTemplateSpec } from '../../generated/core-v1'
import type { LabelSelector } from '../../generated/meta-v1'
import { type FieldError, invalid, Path } from '../../machinery/field'
import { isPercent } from '../../machinery/int-or-string'
import { isValidLabelValue, isValidPercent } from '../../machinery/names'
import { semanticEqual } from '../../machinery/semantic-equal'
import { checkNonNegative, FIELD_IMMUTABLE, reportInvalid } from '../checks'
import { fillEmpty, fillUnset, put } from '../copy-on-write'
import { podTemplateDefaults } from '../pod/defaults'

export const SPEC = Path.of('spec')
export const STATUS = Path.of('status')
export const TEMPLATE = SPEC.child('template')
export const SELECTOR = SPEC.child('selector')

const EMPTY_TEMPLATE = { metadata: {}, spec: { containers: [] } } as unknown as PodTemplateSpec

/** Returns a workload's pod template with defaults applied. A missing template counts as empty. */
export function templateWithDefaults(template: PodTemplateSpec | undefined): PodTemplateSpec {
  return podTemplateDefaults(template ?? EMPTY_TEMPLATE)
}

/** Defaults a Deployment's or DaemonSet's strategy to a rolling update within `bounds`. */
export function strategyWithDefaults(
  input: DeploymentStrategy | undefined,
  bounds: RollingUpdateDeployment,
): DeploymentStrategy {
  const strategy = fillEmpty(input ?? {}, { type: 'RollingUpdate' })
  if (strategy.type !== 'RollingUpdate') return strategy
  return put(strategy, 'rollingUpdate', fillUnset(strategy.rollingUpdate ?? {}, bounds))
}

/**
 * Checks that a value is a non-negative integer or a percentage (`ValidatePositiveIntOrPercent`).
 */
export function checkIntOrPercent(
  value: number | string | undefined,
  path: Path,
  field: string,
  errors: FieldError[],
): void {
  if (typeof value === 'string')
    reportInvalid(isValidPercent(value), value, path.child(field), errors)
  else checkNonNegative(value, path, field, errors)
}

export function checkAtMost100Percent(
  value: number | string | undefined,
  path: Path,
  errors: FieldError[],
): void {
  if (typeof value !== 'string' || !isPercent(value) || Number.parseInt(value, 10) <= 100) return
  errors.push(invalid(path, value, 'must not be greater than 100%'))
}

/** Whether an int-or-percent value is 0, `0%` or unset. */
export function isZero(value: number | string | undefined): boolean {
  return value === undefined || value === 0 || (typeof value === 'string' && /^0+%$/.test(value))
}

export function checkSelectorImmutable(
  next: LabelSelector | undefined,
  old: LabelSelector | undefined,
  errors: FieldError[],
): void {
  if (next === old || semanticEqual(next, old)) return
  errors.push(invalid(SELECTOR, next ?? null, FIELD_IMMUTABLE))
}

/**
 * Whether a LabelSelector can be converted to a `labels.Selector` without an error. Only
 * `matchLabels` values are checked.
 */
export function isConvertibleSelector(selector: LabelSelector | undefined): boolean {
  const values = Object.values(selector?.matchLabels ?? {})
  return values.every((value) => isValidLabelValue(value).length === 0)
}

interface ReplicaCounts {
  readonly observedGeneration?: number
  readonly replicas?: number
  readonly fullyLabeledReplicas?: number
  readonly updatedReplicas?: number
  readonly readyReplicas?: number
  readonly availableReplicas?: number
  readonly unavailableReplicas?: number
  readonly currentReplicas?: number
  readonly terminatingReplicas?: number
  readonly collisionCount?: number
}

/**
 * Validates the replica counts of a workload's status: no count is negative, none exceeds
 * `replicas`, and `availableReplicas` doesn't exceed `readyReplicas`.
 */
export function validateReplicaCounts(
  status: ReplicaCounts | undefined,
  fields: readonly (keyof ReplicaCounts)[],
  errors: FieldError[],
): void {
  const counts = status ?? {}
  for (const field of fields) checkNonNegative(counts[field], STATUS, field, errors)
  const replicas = counts.replicas ?? 0
  for (const field of [
    'fullyLabeledReplicas',
    'updatedReplicas',
    'readyReplicas',
    'availableReplicas',
    'currentReplicas',
  ] as const) {
    if (!fields.includes(field) || (counts[field] ?? 0) <= replicas) continue
    const detail = 'cannot be greater than status.replicas'
    errors.push(invalid(STATUS.child(field), counts[field] ?? 0, detail))
  }
  if ((counts.availableReplicas ?? 0) > (counts.readyReplicas ?? 0)) {
    const at = STATUS.child('availableReplicas')
    errors.push(invalid(at, counts.availableReplicas, 'cannot be greater than readyReplicas'))
  }
}

/** Checks that `status.collisionCount` never decreases. */
export function checkCollisionCount(
  next: ReplicaCounts | undefined,
  old: ReplicaCounts | undefined,
  errors: FieldError[],
): void {
  const before = old?.collisionCount
  const after = next?.collisionCount
  if (before === undefined || (after !== undefined && after >= before)) return
  errors.push(invalid(STATUS.child('collisionCount'), after ?? 0, 'cannot be decremented'))
}

/**
 * Returns an update strategy of unknown type as Kubernetes prints it in an error: with Go field
 * names, because the internal type has no JSON tags.
 */
export function goUpdateStrategy(strategy: {
  readonly type?: string
  readonly rollingUpdate?: {
    readonly maxUnavailable?: number | string
    readonly maxSurge?: number | string
  }
}): object {
  const { type = '', rollingUpdate: rolling } = strategy
  const { maxUnavailable = 0, maxSurge = 0 } = rolling ?? {}
  const limits = { MaxUnavailable: maxUnavailable, MaxSurge: maxSurge }
  return { Type: type, RollingUpdate: rolling ? limits : null }
}
