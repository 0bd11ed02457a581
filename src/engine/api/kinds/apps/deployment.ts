import type {
  Deployment,
  DeploymentSpec,
  DeploymentStrategy,
  ReplicaSet,
  ReplicaSetSpec,
} from '../../generated/apps-v1'
import { type FieldError, forbidden, invalid, notSupported, required } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { checkNonNegative } from '../checks'
import { fillUnset, put } from '../copy-on-write'
import { validateControllerTemplate, validateWorkloadSelector } from '../pod/template'
import { contentChanged, type KindStrategy, strategyOf } from '../strategy'
import {
  checkAtMost100Percent,
  checkCollisionCount,
  checkIntOrPercent,
  checkSelectorImmutable,
  goUpdateStrategy,
  isConvertibleSelector,
  isZero,
  SELECTOR,
  SPEC,
  strategyWithDefaults,
  TEMPLATE,
  templateWithDefaults,
  validateReplicaCounts,
} from './replicas'

const ROLLING_UPDATE_DEFAULTS = { maxUnavailable: '25%', maxSurge: '25%' }
const SPEC_DEFAULTS = { replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600 }
const STRATEGY = SPEC.child('strategy')

/**
 * The Deployment strategy (`pkg/registry/apps/deployment`), with `SetDefaults_Deployment` and
 * `ValidateDeployment`.
 */
export const deploymentStrategy: KindStrategy<Deployment> = strategyOf<Deployment>({
  hasStatus: true,
  hasGeneration: true,
  defaults: deploymentDefaults,
  prepareForCreate: (object) => ({ ...object, status: {} }),
  generationChanged: (next, old) =>
    contentChanged(next, old) ||
    !semanticEqual(next.metadata.annotations, old.metadata.annotations),
  validate: (object, errors) => validateDeployment(object.spec, errors),
  validateUpdate(next, old, errors) {
    if (next.spec !== old.spec) validateDeployment(next.spec, errors)
    checkSelectorImmutable(next.spec.selector, old.spec.selector, errors)
  },
  prepareForStatusUpdate: (next, old) =>
    put(next, 'metadata', put(next.metadata, 'labels', old.metadata.labels)),
  validateStatusUpdate(next, old, errors) {
    validateReplicaCounts(
      next.status,
      [
        'observedGeneration',
        'replicas',
        'updatedReplicas',
        'readyReplicas',
        'availableReplicas',
        'unavailableReplicas',
        'collisionCount',
      ],
      errors,
    )
    checkCollisionCount(next.status, old.status, errors)
  },
})

function deploymentDefaults(object: Deployment): Deployment {
  const input = object.spec ?? ({} as DeploymentSpec)
  let spec = fillUnset(input, SPEC_DEFAULTS)
  spec = put(spec, 'strategy', strategyWithDefaults(spec.strategy, ROLLING_UPDATE_DEFAULTS))
  spec = put(spec, 'template', templateWithDefaults(spec.template))
  return put(object, 'spec', spec)
}

function validateDeployment(spec: DeploymentSpec, errors: FieldError[]): void {
  checkNonNegative(spec.replicas, SPEC, 'replicas', errors)
  validateWorkloadSelector(spec.selector, 'deployment', SELECTOR, errors)
  if (isConvertibleSelector(spec.selector)) {
    validateControllerTemplate(spec.template, spec.selector, 'ReplicaSet', TEMPLATE, errors)
  } else errors.push(invalid(SELECTOR, spec.selector, 'invalid label selector'))
  validateStrategy(spec.strategy ?? {}, errors)
  checkNonNegative(spec.minReadySeconds, SPEC, 'minReadySeconds', errors)
  checkNonNegative(spec.revisionHistoryLimit, SPEC, 'revisionHistoryLimit', errors)
  const deadline = spec.progressDeadlineSeconds
  if (deadline === undefined) return
  checkNonNegative(deadline, SPEC, 'progressDeadlineSeconds', errors)
  if (deadline <= (spec.minReadySeconds ?? 0)) {
    const detail = 'must be greater than minReadySeconds'
    errors.push(invalid(SPEC.child('progressDeadlineSeconds'), deadline, detail))
  }
}

function validateStrategy(strategy: DeploymentStrategy, errors: FieldError[]): void {
  const rolling = strategy.rollingUpdate
  const at = STRATEGY.child('rollingUpdate')
  switch (strategy.type) {
    case 'Recreate':
      if (rolling !== undefined) {
        errors.push(forbidden(at, "may not be specified when strategy `type` is 'Recreate'"))
      }
      return
    case 'RollingUpdate':
      if (rolling === undefined) {
        errors.push(required(at, 'this should be defaulted and never be nil'))
        return
      }
      checkIntOrPercent(rolling.maxUnavailable, at, 'maxUnavailable', errors)
      checkIntOrPercent(rolling.maxSurge, at, 'maxSurge', errors)
      if (isZero(rolling.maxUnavailable) && isZero(rolling.maxSurge)) {
        const detail = 'may not be 0 when `maxSurge` is 0'
        errors.push(invalid(at.child('maxUnavailable'), rolling.maxUnavailable ?? 0, detail))
      }
      checkAtMost100Percent(rolling.maxUnavailable, at.child('maxUnavailable'), errors)
      return
    default:
      errors.push(notSupported(STRATEGY, goUpdateStrategy(strategy), ['Recreate', 'RollingUpdate']))
  }
}

/** The ReplicaSet strategy (`pkg/registry/apps/replicaset`), with `ValidateReplicaSet`. */
export const replicaSetStrategy: KindStrategy<ReplicaSet> = strategyOf<ReplicaSet>({
  hasStatus: true,
  hasGeneration: true,
  defaults(object) {
    let spec = fillUnset(object.spec ?? ({} as ReplicaSetSpec), { replicas: 1 })
    spec = put(spec, 'template', templateWithDefaults(spec.template))
    return put(object, 'spec', spec)
  },
  prepareForCreate: (object) => ({ ...object, status: { replicas: 0 } }),
  validate: (object, errors) => validateReplicaSet(object.spec, errors),
  validateUpdate(next, old, errors) {
    if (next.spec !== old.spec) validateReplicaSet(next.spec, errors)
    checkSelectorImmutable(next.spec.selector, old.spec.selector, errors)
  },
  validateStatusUpdate(next, _old, errors) {
    validateReplicaCounts(
      next.status,
      [
        'replicas',
        'fullyLabeledReplicas',
        'readyReplicas',
        'availableReplicas',
        'observedGeneration',
      ],
      errors,
    )
  },
})

function validateReplicaSet(spec: ReplicaSetSpec, errors: FieldError[]): void {
  checkNonNegative(spec.replicas, SPEC, 'replicas', errors)
  checkNonNegative(spec.minReadySeconds, SPEC, 'minReadySeconds', errors)
  validateWorkloadSelector(spec.selector, 'deployment', SELECTOR, errors)
  if (isConvertibleSelector(spec.selector)) {
    validateControllerTemplate(spec.template!, spec.selector, 'ReplicaSet', TEMPLATE, errors)
  } else errors.push(invalid(SELECTOR, spec.selector, 'invalid label selector'))
}
