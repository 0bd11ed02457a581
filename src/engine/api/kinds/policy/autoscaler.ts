import type {
  CrossVersionObjectReference,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerSpec,
  HPAScalingRules,
  MetricSpec,
  MetricTarget,
} from '../../generated/autoscaling-v2'
import {
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  Path,
  required,
} from '../../machinery/field'
import { canonicalQuantity } from '../../machinery/quantity'
import {
  checkNonNegative,
  checkOptionalOneOf,
  isNegativeQuantity,
  isPositiveQuantity,
  nameIsDNSLabel,
  nameIsPathSegment,
  reportInvalid,
} from '../checks'
import { fillEmpty, fillUnset, put } from '../copy-on-write'
import { checkContainerResourceName } from '../pod/validate-resources'
import { type KindStrategy, strategyOf } from '../strategy'

const SPEC = Path.of('spec')
const SOURCES = ['object', 'external', 'pods', 'resource', 'containerResource'] as const
const TYPES = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource']
const periodSecondsMax = 1800
const windowSecondsMax = 3600
const SCALE_UP_DEFAULTS: HPAScalingRules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [
    { type: 'Pods', value: 4, periodSeconds: 15 },
    { type: 'Percent', value: 100, periodSeconds: 15 },
  ],
}
const SCALE_DOWN_DEFAULTS: HPAScalingRules = {
  selectPolicy: 'Max',
  policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
}
const DEFAULT_CPU_METRIC: MetricSpec = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } },
}

/**
 * The HorizontalPodAutoscaler strategy for autoscaling/v2, with upstream's
 * `SetDefaults_HorizontalPodAutoscaler` and `ValidateHorizontalPodAutoscaler`.
 */
export const autoscalerStrategy: KindStrategy<HorizontalPodAutoscaler> =
  strategyOf<HorizontalPodAutoscaler>({
    hasStatus: true,
    defaults: autoscalerDefaults,
    validate: (object, errors) => validateSpec(object.spec, undefined, errors),
    validateUpdate: (next, old, errors) => validateSpec(next.spec, old.spec, errors),
    validateStatusUpdate(next, _old, errors) {
      for (const field of ['currentReplicas', 'desiredReplicas'] as const) {
        checkNonNegative(next.status?.[field], Path.of('status'), field, errors)
      }
    },
  })

function autoscalerDefaults(object: HorizontalPodAutoscaler): HorizontalPodAutoscaler {
  let spec = fillUnset(object.spec ?? ({} as HorizontalPodAutoscalerSpec), { minReplicas: 1 })
  if (object.apiVersion === 'autoscaling/v1') return put(object, 'spec', spec)
  if (!spec.metrics?.length) spec = put(spec, 'metrics', [DEFAULT_CPU_METRIC])
  const behavior = spec.behavior
  if (behavior) {
    let next = put(behavior, 'scaleUp', rulesDefaults(behavior.scaleUp, SCALE_UP_DEFAULTS))
    next = put(next, 'scaleDown', rulesDefaults(behavior.scaleDown, SCALE_DOWN_DEFAULTS))
    spec = put(spec, 'behavior', next)
  }
  return put(object, 'spec', spec)
}

function rulesDefaults(
  input: HPAScalingRules | undefined,
  rules: HPAScalingRules,
): HPAScalingRules {
  const next = fillEmpty(input ?? {}, rules)
  return next.policies === undefined ? put(next, 'policies', rules.policies) : next
}

function validateSpec(
  spec: HorizontalPodAutoscalerSpec,
  old: HorizontalPodAutoscalerSpec | undefined,
  errors: FieldError[],
): void {
  const min = spec.minReplicas
  const max = spec.maxReplicas ?? 0
  const at = SPEC.child('maxReplicas')
  const lowerBound = old?.minReplicas === 0 ? 0 : 1
  if (min !== undefined && min < lowerBound) {
    const detail = `must be greater than or equal to ${lowerBound}`
    errors.push(invalid(SPEC.child('minReplicas'), min, detail))
  }
  if (max === 0) errors.push(required(at, 'must be set and greater than 0'))
  else if (max < 1) errors.push(invalid(at, max, 'must be greater than or equal to 1'))
  if (min !== undefined && max < min) {
    errors.push(invalid(at, max, 'must be greater than or equal to `minReplicas`'))
  }
  validateTargetRef(spec.scaleTargetRef ?? {}, old?.scaleTargetRef, errors)
  spec.metrics?.forEach((metric, i) => {
    validateMetric(metric, SPEC.child('metrics').index(i), errors)
  })
  if (min === 0 && !spec.metrics?.some(({ type }) => type === 'Object' || type === 'External')) {
    const detail =
      'must specify at least one Object or External metric to support scaling to zero replicas'
    errors.push(forbidden(SPEC.child('metrics'), detail))
  }
  for (const field of ['scaleUp', 'scaleDown'] as const) {
    const rules = spec.behavior?.[field]
    if (rules) validateRules(rules, SPEC.child('behavior', field), errors)
  }
}

/**
 * Validates `scaleTargetRef`. Unlike a metric's described object, a new or changed scale target
 * must have an API group, unless it is a ReplicationController.
 */
function validateTargetRef(
  ref: Partial<CrossVersionObjectReference>,
  old: CrossVersionObjectReference | undefined,
  errors: FieldError[],
): void {
  const path = SPEC.child('scaleTargetRef')
  const { kind, apiVersion = '' } = ref
  if (old && old.kind === kind && (old.apiVersion ?? '') === apiVersion) {
    validateNames(ref, path, errors)
    return
  }
  validateRef(ref, path, errors)
  const parts = apiVersion.split('/')
  const isCore = parts.length === 1 || (parts.length === 2 && parts[0] === '')
  if (!isCore || kind === 'ReplicationController') return
  errors.push(invalid(path.child('apiVersion'), apiVersion, 'apiVersion must specify API group'))
}

function validateRef(
  ref: Partial<CrossVersionObjectReference>,
  path: Path,
  errors: FieldError[],
): void {
  validateNames(ref, path, errors)
  const { apiVersion = '' } = ref
  if (apiVersion.split('/').length <= 2) return
  const detail = `unexpected GroupVersion string: ${apiVersion}`
  errors.push(invalid(path.child('apiVersion'), apiVersion, detail))
}

function validateNames(
  ref: Partial<CrossVersionObjectReference>,
  path: Path,
  errors: FieldError[],
): void {
  for (const field of ['kind', 'name'] as const) checkName(ref[field], path.child(field), errors)
}

function checkName(value: string | undefined, path: Path, errors: FieldError[], detail = ''): void {
  if (!value) errors.push(required(path, detail))
  else reportInvalid(nameIsPathSegment(value, false), value, path, errors)
}

function validateMetric(metric: MetricSpec, path: Path, errors: FieldError[]): void {
  const type = metric.type ?? ''
  if (type === '') {
    errors.push(required(path.child('type'), 'must specify a metric source type'))
  }
  checkOptionalOneOf(type, TYPES, path.child('type'), errors)
  const present = SOURCES.filter((source) => metric[source] !== undefined)
  if (present[0]) validateSource(metric, present[0], path.child(present[0]), errors)
  const expected = SOURCES.find((source) => source.toLowerCase() === type.toLowerCase())
  if (expected && !present.includes(expected)) {
    const detail = 'must populate information for the given metric source'
    errors.push(required(path.child(expected), detail))
  }
  if (!expected) errors.push(notSupported(path.child('type'), type, TYPES))
  if (present.length === 1) return
  for (const source of present) {
    if (source === expected) continue
    errors.push(forbidden(path.child(source), 'must populate the given metric source only'))
  }
}

function validateSource(
  metric: MetricSpec,
  source: (typeof SOURCES)[number],
  path: Path,
  errors: FieldError[],
): void {
  const target = metric[source]?.target
  const at = path.child('target')
  if (source === 'resource' || source === 'containerResource') {
    validateResource(metric[source]!, source, path, errors)
    validateTarget(target, at, errors)
    checkResourceTarget(target, at, errors)
    return
  }
  if (source === 'object') {
    const object = metric.object!.describedObject ?? {}
    validateRef(object, path.child('describedObject'), errors)
  }
  const name = path.child('metric', 'name')
  checkName(metric[source]!.metric?.name, name, errors, 'must specify a metric name')
  validateTarget(target, at, errors)
  if (source === 'pods') {
    if (target?.averageValue === undefined) {
      const detail = 'must specify a positive target averageValue'
      errors.push(required(at.child('averageValue'), detail))
    }
  } else if (target?.value === undefined && target?.averageValue === undefined) {
    const detail =
      source === 'object'
        ? 'must set either a target value or averageValue'
        : 'must set either a target value for metric or a per-pod target'
    errors.push(required(at.child('averageValue'), detail))
  } else if (
    source === 'external' &&
    target.value !== undefined &&
    target.averageValue !== undefined
  ) {
    const detail = 'may not set both a target value for metric and a per-pod target'
    errors.push(forbidden(at.child('value'), detail))
  }
}

function validateResource(
  input: { readonly name?: string; readonly container?: string },
  source: 'resource' | 'containerResource',
  path: Path,
  errors: FieldError[],
): void {
  const { name, container } = input
  if (!name) errors.push(required(path.child('name'), 'must specify a resource name'))
  if (source === 'resource') return
  if (name) checkContainerResourceName(name, path.child('name'), errors)
  const at = path.child('container')
  if (!container) errors.push(required(at, 'must specify a container'))
  else reportInvalid(nameIsDNSLabel(container, false), container, at, errors)
}

function checkResourceTarget(
  target: MetricTarget | undefined,
  path: Path,
  errors: FieldError[],
): void {
  const { averageUtilization, averageValue } = target ?? {}
  if (averageUtilization === undefined && averageValue === undefined) {
    const detail = 'must set either a target raw value or a target utilization'
    errors.push(required(path.child('averageUtilization'), detail))
  }
  if (averageUtilization !== undefined && averageValue !== undefined) {
    const detail = 'may not set both a target raw value and a target utilization'
    errors.push(forbidden(path.child('averageValue'), detail))
  }
}

function validateTarget(target: MetricTarget | undefined, path: Path, errors: FieldError[]): void {
  const type = target?.type ?? ''
  if (type === '') errors.push(required(path.child('type'), 'must specify a metric target type'))
  if (type !== 'Utilization' && type !== 'Value' && type !== 'AverageValue') {
    const detail = 'must be either Utilization, Value, or AverageValue'
    errors.push(invalid(path.child('type'), type, detail))
  }
  for (const field of ['value', 'averageValue'] as const) {
    const value = target?.[field]
    if (value === undefined || isPositiveQuantity(value)) continue
    errors.push(invalid(path.child(field), canonicalQuantity(value), 'must be positive'))
  }
  const utilization = target?.averageUtilization
  if (utilization !== undefined && utilization < 1) {
    errors.push(invalid(path.child('averageUtilization'), utilization, 'must be greater than 0'))
  }
}

function validateRules(rules: HPAScalingRules, path: Path, errors: FieldError[]): void {
  const window = rules.stabilizationWindowSeconds
  const at = path.child('stabilizationWindowSeconds')
  if (window !== undefined && window < 0) {
    errors.push(invalid(at, window, 'must be greater than or equal to zero'))
  }
  if (window !== undefined && window > windowSecondsMax) {
    errors.push(invalid(at, window, `must be less than or equal to ${windowSecondsMax}`))
  }
  const choices = ['Disabled', 'Max', 'Min']
  checkOptionalOneOf(rules.selectPolicy, choices, path.child('selectPolicy'), errors)
  if (!rules.policies?.length) {
    errors.push(required(path.child('policies'), 'must specify at least one Policy'))
  }
  const { tolerance } = rules
  if (tolerance !== undefined && isNegativeQuantity(tolerance)) {
    const detail = 'must be greater than or equal to 0'
    errors.push(invalid(path.child('tolerance'), canonicalQuantity(tolerance), detail))
  }
  rules.policies?.forEach((policy, i) => {
    const item = path.child('policies').index(i)
    const types = ['Percent', 'Pods']
    checkOptionalOneOf(policy.type ?? '', types, item.child('type'), errors)
    for (const field of ['value', 'periodSeconds'] as const) {
      const value = policy[field] ?? 0
      if (value <= 0) errors.push(invalid(item.child(field), value, 'must be greater than zero'))
    }
    if ((policy.periodSeconds ?? 0) > periodSecondsMax) {
      const detail = `must be less than or equal to ${periodSecondsMax}`
      errors.push(invalid(item.child('periodSeconds'), policy.periodSeconds, detail))
    }
  })
}
