// Computes completion candidates, like kubectl's `pkg/util/completion`.
import type { Pod } from '../../../api/generated/core-v1'
import { fullName } from '../../../client/discovery'
import type { Task } from '../../../sim/task'
import { compareText } from '../../../std/go-text'
import type { Flag } from '../../../std/pflag/flags'
import type { Call } from '../call'
import { globalFlags } from '../interface/interface'
import { readConfig } from '../kubeconfig'
import { type OperandKind, operandByCommand } from './operands'

export interface Suggestion {
  readonly value: string
  readonly description?: string
}

type Suggestions = readonly Suggestion[]

const withoutDescriptions = (values: readonly string[]): Suggestions =>
  values.map((value) => ({ value }))

/**
 * Returns the candidates for the argument being typed, not yet filtered by `prefix`. Undefined if
 * the shell should complete a file name.
 */
export function* suggest(call: Call, prefix: string): Task<Suggestions | undefined> {
  const { command, args, path } = call
  if (prefix.startsWith('-')) return flagNames(call)
  if (command.commands && args.length === 0) {
    const visible = command.commands.filter(({ isHidden }) => !isHidden)
    return visible
      .map(({ name, short }) => ({ value: name, description: short }))
      .sort((a, b) => compareText(a.value, b.value))
  }
  const operand = operandByCommand[path]
  return operand ? yield* operandValues(call, operand, prefix) : undefined
}

function flagNames({ command }: Call): Suggestions {
  const visible = [...globalFlags, ...(command.flags ?? [])].filter(({ isHidden }) => !isHidden)
  return visible.flatMap(({ name, short, usage }) => [
    { value: `--${name}`, description: usage },
    ...(short ? [{ value: `-${short}`, description: usage }] : []),
  ])
}

function* operandValues(call: Call, operand: OperandKind, prefix: string): Task<Suggestions> {
  const { args } = call
  if (operand.type === 'config') return args.length > 0 ? [] : configNames(call, operand.section)
  if (operand.type === 'names') {
    return yield* namesOf(call, operand.resource, args)
  }
  const [type] = args
  if (type !== undefined && !type.includes('/')) {
    return operand.withoutNames ? [] : yield* namesOf(call, type, args.slice(1))
  }
  const slash = prefix.indexOf('/')
  if (slash > 0) {
    const typePrefix = prefix.slice(0, slash + 1)
    const names = yield* namesOf(call, prefix.slice(0, slash), [])
    return names.map(({ value }) => ({ value: typePrefix + value }))
  }
  if (operand.only) return withoutDescriptions(operand.only)
  const listPrefix = prefix.slice(0, prefix.lastIndexOf(',') + 1)
  const all = (yield* call.client.resources()).filter(
    ({ isPreferred, verbs }) => isPreferred && verbs.includes('get'),
  )
  return withoutDescriptions(all.map((resource) => listPrefix + fullName(resource)))
}

function* namesOf(call: Call, type: string, excluded: readonly string[]): Task<Suggestions> {
  const resource = yield* call.client.resource(type)
  const namespace = resource.namespaced ? call.namespace : undefined
  const objects = yield* call.client.list(resource, namespace)
  return withoutDescriptions(
    objects.map(({ metadata }) => metadata.name).filter((name) => !excluded.includes(name)),
  )
}

function configNames(
  { env, flags }: Call,
  section: 'clusters' | 'contexts' | 'users',
): Suggestions {
  return withoutDescriptions((readConfig(env, flags)[section] ?? []).map(({ name }) => name))
}

/**
 * Returns the candidates for a flag's value. Undefined if the shell should complete a file name.
 */
export function* suggestValue(call: Call, { name, usage }: Flag): Task<Suggestions | undefined> {
  if (name === 'namespace') return yield* namesOf(call, 'namespaces', [])
  if (name === 'context') return configNames(call, 'contexts')
  if (name === 'cluster') return configNames(call, 'clusters')
  if (name === 'user') return configNames(call, 'users')
  if (name === 'container') return yield* containersOf(call)
  const formats = name === 'output' ? /One of: \(([^)]*)\)/.exec(usage)?.[1] : undefined
  return formats === undefined ? undefined : withoutDescriptions(formats.split(', '))
}

function* containersOf(call: Call): Task<Suggestions> {
  const [name] = call.args
  if (!name) return []
  const pods = yield* call.client.resource('pods')
  const pod = yield* call.client.get<Pod>(pods, {
    namespace: call.namespace,
    name: name.replace(/^pods?\//, ''),
  })
  const { containers = [], initContainers = [] } = pod.spec ?? {}
  return withoutDescriptions([...containers, ...initContainers].map((container) => container.name))
}
