// `kubectl kuberc view` and `set`. Mirrors `ViewOptions.Run` and `SetOptions.Run` in
// k8s.io/kubectl/pkg/cmd/kuberc.
import type { Task } from '../../../sim/task'
import { bytesOf, textOf } from '../../../userland/files/bytes'
import type { Call } from '../call'
import type { Command } from '../command'
import { Failure } from '../failure'
import { interfaceOf } from '../interface/interface'
import {
  type Alias,
  type CommandDefaults,
  type Preferences,
  preferencesPath,
  readPreferences,
} from '../preferences'
import { jsonText } from '../printers/json'
import { yamlText } from '../printers/yaml'

const apiVersion = 'kubectl.config.k8s.io/v1beta1'
const sections = ['defaults', 'aliases', 'credentialplugin']

const optionOrder = ['name', 'command', 'prependArgs', 'appendArgs', 'options', 'default']

/**
 * Recursively sorts the keys of kuberc entries into the order of the Go structs, for JSON output.
 */
const ordered = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(ordered)
  if (value === null || typeof value !== 'object') return value
  const keys = Object.keys(value).sort((a, b) => optionOrder.indexOf(a) - optionOrder.indexOf(b))
  return Object.fromEntries(keys.map((key) => [key, ordered(value[key as keyof typeof value])]))
}

/**
 * The defaults that `kuberc view` offers to write when no kuberc file exists, as upstream kubectl
 * does.
 */
const recommended: readonly CommandDefaults[] = [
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
      const answer = textOf(yield* call.env.input.read())
      if (/^y(es)?\s*$/i.test(answer)) yield* save(call, path, whole({ defaults: recommended }))
      return
    }
    const { defaults, aliases, ...more } = preferences
    const shown = {
      kind: 'Preference',
      apiVersion,
      defaults: ordered(defaults),
      aliases: ordered(aliases),
      ...more,
    }
    const isJson = call.flags.text('output') === 'json'
    yield* call.print(isJson ? `${jsonText(shown)}\n` : yamlText(preferences))
  },
}

function* save(call: Call, path: string, preferences: Preferences): Task<void> {
  const { files } = call.env
  const folder = path.slice(0, path.lastIndexOf('/'))
  if (folder && !files.stat(folder).ok) files.makeDirectory(folder)
  const written = files.write(path, bytesOf(yamlText(preferences)))
  if (!written.ok) throw new Failure(`open ${path}: ${written.error}`)
  yield* call.print(`Updated ${path}\n`)
}

const set: Command = {
  ...interfaceOf('kuberc set'),
  *run(call) {
    const { env, flags } = call
    const section = flags.text('section')
    if (section === '') throw new Failure('required flag(s) "section" not set')
    if (!sections.includes(section)) {
      throw new Failure(
        `--section must be "defaults", "aliases", or "credentialplugin", got: ${section}`,
      )
    }
    const path = preferencesPath(env, flags.text('kuberc'))
    const known = readPreferences(env, path) ?? {}
    const changed =
      section === 'credentialplugin' ? withPolicy(call, known) : withEntry(call, known)
    yield* save(call, path, changed)
  },
}

const withPolicy = ({ flags }: Call, known: Preferences): Preferences => {
  const policy = flags.text('policy')
  if (!['AllowAll', 'DenyAll', 'Allowlist'].includes(policy)) {
    throw new Failure(
      `invalid policy "${policy}", must be one of 'AllowAll', 'DenyAll' or 'Allowlist'`,
    )
  }
  const entries = flags.list('allowlist-entry').map((entry) => Object.fromEntries([partsOf(entry)]))
  return {
    ...whole(known),
    credentialPluginPolicy: policy,
    ...(entries.length > 0 ? { credentialPluginAllowlist: entries } : {}),
  }
}

const whole = (known: Preferences): Preferences => ({
  ...known,
  kind: 'Preference',
  apiVersion,
  defaults: known.defaults ?? null,
  aliases: known.aliases ?? null,
})

function partsOf(text: string): readonly [string, string] {
  const at = text.indexOf('=')
  if (at < 1) throw new Failure(`invalid option format "${text}", expected flag=value`)
  return [text.slice(0, at), text.slice(at + 1)]
}

function withEntry({ flags }: Call, known: Preferences): Preferences {
  const isAlias = flags.text('section') === 'aliases'
  const [name, command] = [flags.text('name'), flags.text('command')]
  if (isAlias && name === '') throw new Failure('--name is required when --section=aliases')
  if (command === '') {
    throw new Failure('--command is required when --section=aliases or --section=defaults')
  }
  const options = flags.list('option').map((option) => {
    const [flag, value] = partsOf(option)
    return { name: flag, default: value }
  })
  const entry: CommandDefaults = { command, ...(options.length > 0 ? { options } : {}) }
  if (!isAlias) {
    const others = (known.defaults ?? []).filter((one) => one.command !== command)
    if (others.length < (known.defaults ?? []).length && !flags.is('overwrite')) {
      throw new Failure(
        `defaults for command "${command}" already exist, use --overwrite to replace`,
      )
    }
    return { ...whole(known), defaults: [...others, entry] }
  }
  const others = (known.aliases ?? []).filter((one) => one.name !== name)
  if (others.length < (known.aliases ?? []).length && !flags.is('overwrite')) {
    throw new Failure(`alias "${name}" already exists, use --overwrite to replace`)
  }
  const [before, after] = [flags.list('prependarg'), flags.list('appendarg')]
  const alias: Alias = {
    name,
    ...entry,
    ...(before.length > 0 ? { prependArgs: before } : {}),
    ...(after.length > 0 ? { appendArgs: after } : {}),
  }
  return { ...whole(known), aliases: [...others, alias] }
}

export const kuberc: Command = { ...interfaceOf('kuberc'), commands: [set, view] }
