// User preferences (aliases and flag defaults) from the kuberc file: kubectl's `pkg/kuberc`.

import { textOf } from '../../std/bytes'
import type { Flags } from '../../std/pflag/flags'
import { parseYaml } from '../../std/yaml-text'
import { CliFailure } from '../cobra/failure'
import type { Environment } from './environment'

interface Option {
  readonly name: string
  readonly default: string
}

/**
 * The user's default flag values for one command. They apply unless the command line sets the flag.
 */
export interface CommandDefaults {
  readonly command: string
  readonly options?: readonly Option[]
}

export interface KubectlAlias extends CommandDefaults {
  readonly name: string
  readonly prependArgs?: readonly string[]
  readonly appendArgs?: readonly string[]
}

/** The contents of the kuberc file, by default `~/.kube/kuberc`. */
export interface Preferences {
  readonly kind?: string
  readonly apiVersion?: string
  readonly defaults?: readonly CommandDefaults[] | null
  readonly aliases?: readonly KubectlAlias[] | null
  readonly [field: string]: unknown
}

export function preferencesPath({ variables }: Environment, explicitPath: string): string {
  return explicitPath || variables.get('KUBERC') || `${variables.get('HOME') ?? ''}/.kube/kuberc`
}

export function readPreferences({ files }: Environment, path: string): Preferences | undefined {
  const read = files.read(path)
  if (!read.ok) return undefined
  const parsed = parseYaml(textOf(read.value))
  if (!parsed.ok) throw new CliFailure(`error loading kuberc file "${path}": ${parsed.error}`)
  return (parsed.value ?? {}) as Preferences
}

/**
 * Loads the preferences for a command line. Returns none if `KUBERC=off` or `KUBECTL_KUBERC=false`
 * disables them.
 */
export function preferencesFor(env: Environment, args: readonly string[]): Preferences {
  const { variables } = env
  if (variables.get('KUBERC') === 'off' || variables.get('KUBECTL_KUBERC') === 'false') return {}
  const index = args.findIndex((arg) => /^--kuberc(=|$)/.test(arg))
  const arg = args[index] ?? ''
  const explicitPath = arg.includes('=') ? arg.slice(arg.indexOf('=') + 1) : (args[index + 1] ?? '')
  return readPreferences(env, preferencesPath(env, index < 0 ? '' : explicitPath)) ?? {}
}

/** Returns the arguments that an alias expands to. */
export function expandAlias(
  { command, prependArgs = [], appendArgs = [] }: KubectlAlias,
  rest: readonly string[],
) {
  return [...command.split(' '), ...prependArgs, ...rest, ...appendArgs]
}

/** Sets each flag in `options` to its default, unless the flag is already set. */
export function addDefaults(flags: Flags, options: readonly Option[] = []): void {
  for (const { name, default: value } of options) {
    if (flags.defines(name) && !flags.has(name)) flags.add(name, value)
  }
}
