// Validates profiles and plugin arguments: kube-scheduler's `apis/config/validation`.
import { checkOneOf } from '../../../api/kinds/checks'
import { validateNodeSelector } from '../../../api/kinds/pod/validate-affinity'
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  Path,
  required,
} from '../../../api/machinery/field'
import type { PluginArgs, ProfileFields, ScoreShape } from './types'

export function* validatePercentage(path: Path, value = 0): Generator<FieldError> {
  if (value >= 0 && value <= 100) return
  yield invalid(path.child('percentageOfNodesToScore'), value, 'not in valid range [0-100]')
}

export function* validateProfiles(profiles: readonly ProfileFields[]): Generator<FieldError> {
  for (const [
    i,
    { schedulerName, percentageOfNodesToScore, pluginConfig = [] },
  ] of profiles.entries()) {
    const path = Path.root.child('profiles').index(i)
    if (!schedulerName) yield required(path.child('schedulerName'))
    yield* validatePercentage(path, percentageOfNodesToScore)
    for (const [j, { name, args = {} }] of pluginConfig.entries()) {
      const at = path.child('pluginConfig').index(j)
      if (pluginConfig.findIndex((other) => other.name === name) < j) yield duplicate(at, name)
      yield* validateArgs(args, at.child('args'))
    }
    // Upstream's bad value is the other profile's path, which has no exported fields.
    const first = profiles.findIndex((other) => other.schedulerName === schedulerName)
    if (first < i) yield duplicate(path.child('schedulerName'), {})
  }
}

function validateArgs(args: PluginArgs, path: Path): FieldError[] {
  const { addedAffinity, defaultingType, defaultConstraints = [] } = args
  const errors: FieldError[] = []
  const field = 'requiredDuringSchedulingIgnoredDuringExecution'
  const selector = addedAffinity?.[field]
  if (selector) validateNodeSelector(selector, path.child('addedAffinity', field), errors)
  const type = defaultingType || 'System'
  checkOneOf(type, ['System', 'List'], path.child('defaultingType'), errors)
  if (type === 'System' && defaultConstraints.length > 0) {
    errors.push(
      invalid(path.child('defaultingType'), type, 'when .defaultConstraints are not empty'),
    )
  }
  defaultConstraints.forEach(
    ({ maxSkew = 0, topologyKey, whenUnsatisfiable, labelSelector }, i) => {
      const at = (name: string) => path.child('defaultConstraints').index(i).child(name)
      if (maxSkew <= 0) errors.push(invalid(at('maxSkew'), maxSkew, 'not in valid range (0, inf)'))
      if (!topologyKey) errors.push(required(at('topologyKey'), 'can not be empty'))
      const actions = ['DoNotSchedule', 'ScheduleAnyway']
      checkOneOf(whenUnsatisfiable, actions, at('whenUnsatisfiable'), errors)
      const detail = 'constraint must not define a selector, as they deduced for each pod'
      if (labelSelector) errors.push(forbidden(at('labelSelector'), detail))
    },
  )
  return errors
}

/** NodeResourcesFit validates its arguments only when it is created, so the paths are relative. */
export function* validateFitArgs(args: PluginArgs): Generator<FieldError> {
  for (const [i, group] of (args.ignoredResourceGroups ?? []).entries()) {
    if (!group.includes('/')) continue
    yield invalid(`ignoredResourceGroups[${i}]`, group, "resource group name can't contain '/'")
  }
  if (!args.scoringStrategy) return
  const { type = '', resources = [], requestedToCapacityRatio: ratio } = args.scoringStrategy
  const types = ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio']
  if (!types.includes(type)) yield notSupported('scoringStrategy.type', type, types)
  for (const [i, { name = '', weight = 1 }] of resources.entries()) {
    if (weight >= 0 && weight <= 100) continue
    const detail = `resource weight of ${name} not in valid range (0, 100]`
    yield invalid(`scoringStrategy.resources[${i}].weight`, weight, detail)
  }
  const path = 'scoringStrategy.requestedToCapacityRatio'
  if (type !== 'RequestedToCapacityRatio') {
    if (ratio) yield forbidden(path, 'must be nil when type is not RequestedToCapacityRatio')
  } else if (ratio) yield* validateShape(ratio.shape ?? [], `${path}.shape`)
  else yield required(path, 'must be specified when type is RequestedToCapacityRatio')
}

function* validateShape(shape: ScoreShape, path: string): Generator<FieldError> {
  if (shape.length === 0) yield required(path, 'at least one point must be specified')
  for (const [i, { utilization = 0, score = 0 }] of shape.entries()) {
    const at = `${path}[${i}]`
    if (i > 0 && (shape[i - 1]?.utilization ?? 0) >= utilization) {
      yield invalid(`${at}.utilization`, utilization, 'values must be sorted in increasing order')
    }
    if (utilization < 0 || utilization > 100) {
      yield invalid(`${at}.utilization`, utilization, 'not in valid range [0, 100]')
    }
    if (score < 0 || score > 10) yield invalid(`${at}.score`, score, 'not in valid range [0, 10]')
  }
}
