// `kubectl set env`. Mirrors `EnvOptions.RunEnv` in k8s.io/kubectl.

import type { ConfigMap, Container, EnvVar, Secret } from '../../../../api/generated/core-v1'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { textOf } from '../../../../std/bytes'
import { compareText, goQuote } from '../../../../std/go-text'
import { readAll } from '../../../../userland/shell/streams'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { targetsOf } from '../../select'
import { fetchAllObjects } from '../../writing/change'
import {
  containerNameMatcher,
  containersOf,
  withContainers,
  withPodSpec,
} from '../../writing/pod-spec'
import { createObjectWriter, objectLocation } from '../../writing/writing'
import { envVarNamePattern, invalidEnvVarMessage } from '../create/key-sources'
import { changeEach, noResourcesMessage, validateSelection } from './change'
import { listVariables } from './list-env'

interface EnvChanges {
  readonly set: readonly EnvVar[]
  readonly removed: readonly string[]
}

export const setEnv: Command = {
  ...interfaceOf('set env'),
  *run(call) {
    const { flags } = call
    validateSelection(call)
    const { resources, words: envArgs } = splitEnvArgs(call.args)
    const writer = yield* createObjectWriter(call)
    validateFlags(call, resources)
    const explicitChanges = yield* readEnvChanges(call, [...flags.list('env'), ...envArgs])
    const prefix = flags.text('prefix')
    const set = [...explicitChanges.set, ...(yield* envVarsFromSource(call))].map((envVar) => ({
      ...envVar,
      name: prefix + envVar.name,
    }))
    const matchesContainer = containerNameMatcher(flags.text('containers'))
    const change = (object: KubeObject) =>
      withPodSpec(object, (spec) =>
        withContainers(spec, matchesContainer, (container) =>
          updateEnv(call, container, { set, removed: explicitChanges.removed }),
        ),
      )
    if (flags.is('list')) {
      for (const { object } of yield* fetchAllObjects(call, resources)) {
        yield* listVariables(call, change(object), matchesContainer)
      }
      return
    }
    const found = yield* fetchAllObjects(call, resources)
    for (const { object } of found) yield* warnIfNoContainerMatches(call, object, matchesContainer)
    yield* changeEach(call, writer, found, {
      operation: 'env updated',
      errorPrefix: 'failed to patch env update to pod template: ',
      change,
    })
  },
}

function* warnIfNoContainerMatches(
  call: Call,
  object: KubeObject,
  matchesContainer: (name: string) => boolean,
): Task<void> {
  if (containersOf(object).some(({ name }) => matchesContainer(name))) return
  const [{ kind, metadata }, pattern] = [object, call.flags.text('containers')]
  yield* call.printError(
    `Warning: ${kind}/${metadata.name} does not have any containers matching ${goQuote(pattern)}`,
  )
}

function splitEnvArgs(args: readonly string[]) {
  const isVariable = (arg: string) => arg.indexOf('=') > 0 || arg.endsWith('-')
  const first = args.findIndex(isVariable)
  if (first < 0) return { resources: args, words: [] }
  const envArgs = args.slice(first)
  if (envArgs.every(isVariable)) return { resources: args.slice(0, first), words: envArgs }
  throw new CliFailure(
    `all resources must be specified before environment changes: ${args.join(' ')}`,
  )
}

function validateFlags({ flags }: Call, resources: readonly string[]): void {
  if (flags.list('filename').length === 0 && resources.length === 0)
    throw new CliFailure(noResourcesMessage)
  if (flags.is('list') && flags.text('output')) {
    throw new CliFailure('--list and --output may not be specified together')
  }
  if (flags.list('keys').length > 0 && !flags.text('from')) {
    throw new CliFailure(
      'when specifying --keys, a configmap or secret must be provided with --from',
    )
  }
}

/**
 * Parses environment changes: `NAME=value` sets a variable, `NAME-` removes one, and `-` reads
 * `NAME=value` lines from stdin.
 */
function* readEnvChanges(call: Call, envArgs: readonly string[]): Task<EnvChanges> {
  const set: EnvVar[] = []
  const removed: string[] = []
  for (const arg of envArgs) {
    const index = arg.indexOf('=')
    if (arg === '-') set.push(...parseEnvLines(textOf(yield* readAll(call.env.input))))
    else if (index >= 0) {
      const name = arg.slice(0, index)
      if (!envVarNamePattern.test(name)) throw new CliFailure(invalidEnvVarMessage(name))
      set.push(variable(name, arg.slice(index + 1)))
    } else if (arg.endsWith('-')) removed.push(arg.slice(0, -1))
    else throw new CliFailure(`unknown environment variable: ${arg}`)
  }
  if (removed.some((name) => set.some((envVar) => envVar.name === name))) {
    throw new CliFailure(
      'can not both modify and remove the same environment variable in the same command',
    )
  }
  return { set, removed }
}

const variable = (name: string, value: string): EnvVar => (value ? { name, value } : { name })

const parseEnvLines = (text: string): readonly EnvVar[] =>
  text.split('\n').flatMap((line) => {
    const uncommented = line.replace(/#.*/, '')
    const index = uncommented.indexOf('=')
    return index < 0 ? [] : [variable(uncommented.slice(0, index), uncommented.slice(index + 1))]
  })

/**
 * Returns one variable with a `valueFrom` reference for each selected key of the ConfigMap or
 * Secret that `--from` names.
 */
function* envVarsFromSource(call: Call): Task<readonly EnvVar[]> {
  const from = call.flags.text('from')
  if (!from) return []
  const keys = call.flags.list('keys')
  const variables: EnvVar[] = []
  for (const { resource, namespace, name } of yield* targetsOf(call, [from])) {
    const source = yield* call.client.get<ConfigMap | Secret>(
      resource,
      objectLocation(namespace, name),
    )
    const isSecret = resource.kind === 'Secret'
    if (!isSecret && resource.kind !== 'ConfigMap') {
      throw new CliFailure('unsupported resource specified in --from')
    }
    for (const key of Object.keys(source.data ?? {}).toSorted(compareText)) {
      if (keys.length > 0 && !keys.includes(key)) continue
      const envName = key.replace(/[^a-zA-Z0-9_]/g, '_').toUpperCase()
      if (envName !== key) yield* call.printError(`Warning: key ${key} transferred to ${envName}`)
      const ref = { name, key }
      variables.push({
        name: envName,
        valueFrom: isSecret ? { secretKeyRef: ref } : { configMapKeyRef: ref },
      })
    }
  }
  return variables
}

/**
 * Applies environment changes to a container. An updated variable keeps its position, and new
 * variables are appended.
 */
function updateEnv({ flags }: Call, container: Container, { set, removed }: EnvChanges): Container {
  const before = container.env ?? []
  if (!flags.is('overwrite')) {
    const overwritten = before.find((old) => set.some(({ name }) => name === old.name))
    if (overwritten) {
      throw new CliFailure(
        `'${overwritten.name}' already has a value (${overwritten.value ?? ''}), and --overwrite is false`,
      )
    }
  }
  const pending = new Map(set.map((envVar) => [envVar.name, envVar]))
  for (const name of removed) pending.delete(name)
  const env = before.flatMap((old) => {
    if (removed.includes(old.name)) return []
    const newer = pending.get(old.name)
    pending.delete(old.name)
    return [newer ?? old]
  })
  const { env: _, ...rest } = container
  const all = [...env, ...pending.values()]
  return all.length > 0 ? { ...rest, env: all } : rest
}
