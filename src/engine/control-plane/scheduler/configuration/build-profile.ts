// Resolves the plugins of a profile: upstream's `mergePlugins` and `NewFramework`.
import { aggregateMessages, fieldErrorText } from '../../../api/machinery/field'
import { goQuote } from '../../../std/go-text'
import { defaultPlugins } from '../plugins'
import type { Profile } from '../profile'
import { withArgs } from './plugin-args'
import { extensionPoints, type PluginSet, type ProfileFields, type Weighted } from './types'
import { validateFitArgs } from './validation'

const filter = ['preFilter', 'filter']
const score = ['preScore', 'score']

/** The extension points of each plugin, in the order of the default `multiPoint`. */
const registry: ReadonlyMap<string, readonly string[]> = new Map([
  ['SchedulingGates', ['preEnqueue']],
  ['PrioritySort', ['queueSort']],
  ['NodeUnschedulable', ['filter']],
  ['NodeName', ['filter']],
  ['TaintToleration', ['filter', ...score]],
  ['NodeAffinity', [...filter, ...score]],
  ['NodePorts', filter],
  ['NodeResourcesFit', [...filter, ...score, 'placementScore']],
  ['VolumeRestrictions', filter],
  ['NodeVolumeLimits', filter],
  ['VolumeBinding', [...filter, ...score, 'reserve', 'preBind']],
  ['VolumeZone', filter],
  ['PodTopologySpread', [...filter, ...score]],
  ['InterPodAffinity', [...filter, ...score]],
  ['DynamicResources', ['preEnqueue', ...filter, 'postFilter', 'score', 'reserve', 'preBind']],
  ['DefaultPreemption', ['preEnqueue', 'postFilter']],
  ['NodeResourcesBalancedAllocation', score],
  ['ImageLocality', ['score']],
  ['DefaultBinder', ['bind']],
  ['NodeDeclaredFeatures', filter],
])

/** The extension points that can't be switched separately here, and the point that each follows. */
const coupledPoints = {
  preFilter: 'filter',
  reserve: 'filter',
  preBind: 'filter',
  preScore: 'score',
}

const findNamed = <T extends Weighted>(list: readonly T[] | undefined, name?: string) =>
  list?.find((entry) => entry.name === name)
const isDisabled = ({ disabled }: PluginSet, name: string) =>
  !!(findNamed(disabled, '*') ?? findNamed(disabled, name))

/** An enabled plugin replaces the default of its name, in that default's position. */
function mergeMultiPoint(set: PluginSet): Weighted[] {
  const defaults = [...registry.keys()]
    .filter((name) => !isDisabled(set, name))
    .map((name) => findNamed(set.enabled, name) ?? findNamed(defaultPlugins, name) ?? { name })
  return [...new Set([...defaults, ...(set.enabled ?? [])])]
}

/** Returns the plugins of an extension point. Those that override `multiPoint` run first. */
function pluginsAt(point: string, { plugins = {} }: ProfileFields): Weighted[] {
  const set = plugins[point] ?? {}
  const { enabled = [] } = set
  const inherited = mergeMultiPoint(plugins.multiPoint ?? {}).filter(
    ({ name = '' }) => (registry.get(name)?.includes(point) ?? true) && !isDisabled(set, name),
  )
  return [
    ...enabled.filter(({ name }) => findNamed(inherited, name)),
    ...inherited.filter(({ name }) => !findNamed(enabled, name)),
    ...enabled.filter(({ name }) => !findNamed(inherited, name)),
  ]
}

const namesAt = (point: string, fields: ProfileFields) =>
  pluginsAt(point, fields).map(({ name = '' }) => name)

/** Returns why a valid profile can't be created. Undefined if it can. */
export function profileError(fields: ProfileFields): string | undefined {
  const fitArgs = findNamed(fields.pluginConfig, 'NodeResourcesFit')?.args ?? {}
  const errors = [...validateFitArgs(fitArgs)].map(fieldErrorText)
  if (errors.length > 0)
    return `initializing plugin "NodeResourcesFit": ${aggregateMessages(errors)}`
  for (const point of extensionPoints) {
    const type = `${point.charAt(0).toUpperCase()}${point.slice(1)}Plugin`
    const names = namesAt(point, fields)
    for (const [index, name] of names.entries()) {
      const points = registry.get(name)
      if (!points) return `${type} ${goQuote(name)} does not exist`
      if (!points.includes(point)) return `plugin "${name}" does not extend ${type} plugin`
      if (names.indexOf(name) < index) return `plugin "${name}" already registered as "${type}"`
    }
  }
  const profile = `profile with scheduler name ${goQuote(fields.schedulerName ?? '')}`
  if (namesAt('queueSort', fields).length === 0) {
    return `only one queue sort plugin required for ${profile}, but got 0`
  }
  if (namesAt('bind', fields).length > 0) return undefined
  return `at least one bind plugin is needed for ${profile}`
}

/** Returns the paths of the coupled extension points at which a profile disables a running plugin. */
export function ignoredPluginSets(fields: ProfileFields): string[] {
  return Object.entries(coupledPoints).flatMap(([point, leader]) => {
    const enabled = namesAt(point, fields)
    const needed = namesAt(leader, fields).filter((name) => registry.get(name)?.includes(point))
    return needed.every((name) => enabled.includes(name)) ? [] : `profiles.plugins.${point}`
  })
}

export function buildProfile(fields: ProfileFields, defaultPercentage = 0): Profile {
  const create = ({ name, weight }: Weighted) => {
    const plugin = findNamed(defaultPlugins, name)
    const { args = {} } = findNamed(fields.pluginConfig, name) ?? {}
    return plugin ? { ...withArgs(plugin, args), weight: weight || 1 } : []
  }
  return {
    name: fields.schedulerName ?? '',
    filters: pluginsAt('filter', fields).flatMap(create),
    scorers: pluginsAt('score', fields).flatMap(create),
    preEnqueue: namesAt('preEnqueue', fields),
    postFilter: namesAt('postFilter', fields),
    percentageOfNodesToScore: fields.percentageOfNodesToScore ?? defaultPercentage,
  }
}
