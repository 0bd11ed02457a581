// Validates a Job's per-index limits and its policies, as parts of Kubernetes' `validateJobSpec`.
import type { JobSpec, PodFailurePolicyRule } from '../../generated/batch-v1'
import {
  duplicate,
  type FieldError,
  invalid,
  OMITTED,
  type Path,
  required,
} from '../../machinery/field'
import { checkOneOf } from '../checks'

export function validateJobPolicies(spec: JobSpec, path: Path, errors: FieldError[]): void {
  const { maxFailedIndexes, completions, podFailurePolicy, podReplacementPolicy } = spec
  if (maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined) {
    errors.push(required(path.child('backoffLimitPerIndex'), 'when maxFailedIndexes is specified'))
  }
  if (spec.completionMode !== 'Indexed') {
    for (const field of ['backoffLimitPerIndex', 'maxFailedIndexes', 'successPolicy'] as const) {
      if (spec[field] === undefined) continue
      errors.push(invalid(path.child(field), spec[field], 'requires indexed completion mode'))
    }
  } else if (maxFailedIndexes && completions !== undefined && maxFailedIndexes > completions) {
    const detail = 'must be less than or equal to completions'
    errors.push(invalid(path.child('maxFailedIndexes'), maxFailedIndexes, detail))
  }
  for (const [i, rule] of (podFailurePolicy?.rules ?? []).entries()) {
    checkFailureRule(rule, spec, path.child('podFailurePolicy', 'rules').index(i), errors)
  }
  if (podReplacementPolicy) {
    const allowed = podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed']
    checkOneOf(podReplacementPolicy, allowed, path.child('podReplacementPolicy'), errors)
  }
}

function checkFailureRule(
  { action, onExitCodes, onPodConditions }: PodFailurePolicyRule,
  spec: JobSpec,
  path: Path,
  errors: FieldError[],
): void {
  checkOneOf(action, ['Count', 'FailIndex', 'FailJob', 'Ignore'], path.child('action'), errors)
  if (action === 'FailIndex' && spec.backoffLimitPerIndex === undefined) {
    errors.push(
      invalid(path.child('action'), action, 'requires the backoffLimitPerIndex to be set'),
    )
  }
  if (!onExitCodes === !onPodConditions?.length) {
    const detail = onExitCodes
      ? 'specifying both OnExitCodes and OnPodConditions is not supported'
      : 'specifying one of OnExitCodes and OnPodConditions is required'
    errors.push(invalid(path, OMITTED, detail))
  }
  if (!onExitCodes) return

  const { operator, containerName } = onExitCodes
  checkOneOf(operator, ['In', 'NotIn'], path.child('onExitCodes', 'operator'), errors)
  const pod = spec.template?.spec
  const names = [...(pod?.containers ?? []), ...(pod?.initContainers ?? [])].map(({ name }) => name)
  if (containerName !== undefined && !names.includes(containerName)) {
    const detail = 'must be one of the container or initContainer names in the pod template'
    errors.push(invalid(path.child('onExitCodes', 'containerName'), containerName, detail))
  }
  const at = path.child('onExitCodes', 'values')
  const codes = onExitCodes.values ?? []
  if (codes.length === 0) errors.push(invalid(at, codes, 'at least one value is required'))
  for (const [i, code] of codes.entries()) {
    if (code === 0 && operator === 'In')
      errors.push(invalid(at.index(i), 0, 'must not be 0 for the In operator'))
    if (code === codes[i - 1]) errors.push(duplicate(at.index(i), code))
  }
  if (codes.some((code, i) => code < (codes[i - 1] ?? code)))
    errors.push(invalid(at, codes, 'must be ordered'))
}
