// `kubectl kuberc view` and `set`. Mirrors `ViewOptions.Run` and `SetOptions.Run` in
// k8s.io/kubectl/pkg/cmd/kuberc.
import type { Task } from '../../../sim/task'
import { bytesOf, textOf } from '../../../std/bytes'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import {
  type CommandDefaults,
  type KubectlAlias,
  type Preferences,
  preferencesPath,
  readPreferences,
} from '../preferences'
import { jsonText } from '../printers/json'
import { yamlText } from '../printers/yaml'

const apiVersion = 'kubectl.config.k8s.io/v1beta1'
const sections = ['defaults', 'aliases', 'credentialplugin']

const fieldOrder = ['name', 'command', 'prependArgs', 'appendArgs', 'options', 'default']

/**
 * Recursively sorts the keys of kuberc entries into the order of the Go structs, for JSON output.
 */
const sortFields = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(sortFields)
  if (value === null || typeof value !== 'object') return value
  const keys = Object.keys(value).sort((a, b) => fieldOrder.indexOf(a) - fieldOrder.indexOf(b))
  return Object.fromEntries(keys.map((key) => [key, sortFields(value[key as keyof typeof value])]))
}

/**
 * The defaults that `kuberc view` offers to write when no kuberc file exists, as upstream kubectl
 * does.
 */
const recommendedDefaults: readonly CommandDefaults[] = [
  { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
  { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
]

const view: Command = {
  ...interfaceOf('kuberc view'),
  *run(call) {
    const path = preferencesPath(call.env, call.flags.text('kuberc'))
    const preferences = readPreferences(call.env, path)
    if (!preferences) {
      yield* call.print(
        `kuberc file not found at ${path}\nWould you like to generate a default kuberc file with recommended options? (y/N): `,
      )
      const reply = textOf(yield* call.env.input.read())
      if (/^y(es)?\s*$/i.test(reply))
        yield* save(call, path, withRequiredFields({ defaults: recommendedDefaults }))
      return
    }
    const { defaults, aliases, ...more } = preferences
    const printable = {
      kind: 'Preference',
      apiVersion,
      defaults: sortFields(defaults),
      aliases: sortFields(aliases),
      ...more,
    }
    const isJson = call.flags.text('output') === 'json'
    yield* call.print(isJson ? `${jsonText(printable)}\n` : yamlText(preferences))
  },
}

function* save(call: Call, path: string, preferences: Preferences): Task<void> {
  const { files } = call.env
  const directory = path.slice(0, path.lastIndexOf('/'))
  if (directory && !files.stat(directory).ok) files.makeDirectory(directory)
  const written = files.write(path, bytesOf(yamlText(preferences)))
  if (!written.ok) throw new CliFailure(`open ${path}: ${written.error}`)
  yield* call.print(`Updated ${path}\n`)
}

const set: Command = {
  ...interfaceOf('kuberc set'),
  *run(call) {
    const { env, flags } = call
    const section = flags.text('section')
    if (section === '') throw new CliFailure('required flag(s) "section" not set')
    if (!sections.includes(section)) {
      throw new CliFailure(
        `--section must be "defaults", "aliases", or "credentialplugin", got: ${section}`,
      )
    }
    const path = preferencesPath(env, flags.text('kuberc'))
    const existing = readPreferences(env, path) ?? {}
    const changed =
      section === 'credentialplugin' ? withPolicy(call, existing) : withEntry(call, existing)
    yield* save(call, path, changed)
  },
}

const withPolicy = ({ flags }: Call, existing: Preferences): Preferences => {
  const policy = flags.text('policy')
  if (!['AllowAll', 'DenyAll', 'Allowlist'].includes(policy)) {
    throw new CliFailure(
      `invalid policy "${policy}", must be one of 'AllowAll', 'DenyAll' or 'Allowlist'`,
    )
  }
  const entries = flags
    .list('allowlist-entry')
    .map((entry) => Object.fromEntries([parseKeyValue(entry)]))
  return {
    ...withRequiredFields(existing),
    credentialPluginPolicy: policy,
    ...(entries.length > 0 ? { credentialPluginAllowlist: entries } : {}),
  }
}

const withRequiredFields = (existing: Preferences): Preferences => ({
  ...existing,
  kind: 'Preference',
  apiVersion,
  defaults: existing.defaults ?? null,
  aliases: existing.aliases ?? null,
})

function parseKeyValue(text: string): readonly [string, string] {
  const index = text.indexOf('=')
  if (index < 1) throw new CliFailure(`invalid option format "${text}", expected flag=value`)
  return [text.slice(0, index), text.slice(index + 1)]
}

function withEntry({ flags }: Call, existing: Preferences): Preferences {
  const isAlias = flags.text('section') === 'aliases'
  const [name, command] = [flags.text('name'), flags.text('command')]
  if (isAlias && name === '') throw new CliFailure('--name is required when --section=aliases')
  if (command === '') {
    throw new CliFailure('--command is required when --section=aliases or --section=defaults')
  }
  const options = flags.list('option').map((option) => {
    const [flag, value] = parseKeyValue(option)
    return { name: flag, default: value }
  })
  const entry: CommandDefaults = { command, ...(options.length > 0 ? { options } : {}) }
  if (!isAlias) {
    const others = (existing.defaults ?? []).filter((defaults) => defaults.command !== command)
    if (others.length < (existing.defaults ?? []).length && !flags.is('overwrite')) {
      throw new CliFailure(
        `defaults for command "${command}" already exist, use --overwrite to replace`,
      )
    }
    return { ...withRequiredFields(existing), defaults: [...others, entry] }
  }
  const others = (existing.aliases ?? []).filter((alias) => alias.name !== name)
  if (others.length < (existing.aliases ?? []).length && !flags.is('overwrite')) {
    throw new CliFailure(`alias "${name}" already exists, use --overwrite to replace`)
  }
  const [prependArgs, appendArgs] = [flags.list('prependarg'), flags.list('appendarg')]
  const alias: KubectlAlias = {
    name,
    ...entry,
    ...(prependArgs.length > 0 ? { prependArgs } : {}),
    ...(appendArgs.length > 0 ? { appendArgs } : {}),
  }
  return { ...withRequiredFields(existing), aliases: [...others, alias] }
}

export const kuberc: Command = { ...interfaceOf('kuberc'), commands: [set, view] }
