// The command lines of `etcdctl` and `etcdutl`: subcommands and flags as cobra parses them, and the
// exit codes of etcd's `cobrautl`.

import { optionNames } from '../../../api/machinery/not-simulated'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { parseGoDuration } from '../../../std/go-duration'
import { goQuote } from '../../../std/go-text'
import { reportUnsimulated } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { CliFailure } from '../../cobra/failure'

export const etcdVersion = '3.6.8'
export const exitCodes = { invalidInput: 3, badFeature: 4, interrupted: 5, badArgs: 128 } as const

export const badArgs = (message: string): CliFailure => new CliFailure(message, exitCodes.badArgs)

export type FlagTypes = { readonly [name: string]: 'boolean' | 'integer' | 'duration' | 'text' }

/** One run of a subcommand. */
export interface Call {
  readonly env: ProcessEnv
  readonly process: Process
  readonly operands: readonly string[]
  /** The flags that are set. Booleans that are false are left out, and durations are in µs. */
  readonly flags: ReadonlyMap<string, string>
}

export interface Command {
  readonly summary: string
  readonly flags?: FlagTypes
  /** Returns the exit code. A command that returns nothing exits with 0. */
  run(call: Call): Task<number> | Task<void>
}

export type Commands = { readonly [name: string]: Command }

export interface Tool {
  readonly name: 'etcdctl' | 'etcdutl'
  readonly summary: string
  /** The flags of all subcommands. For `etcdctl`, each can also be an environment variable. */
  readonly flags: FlagTypes
  readonly commands: Commands
  /** The subcommands of the real tool that are missing here. */
  readonly notSimulated: readonly string[]
}

/** The flags of both tools that no command reads. */
export const unreadFlags = {
  unsimulated: 'debug dial-timeout initial-memory-map-size keepalive-time keepalive-timeout',
  redundant: 'insecure-transport physical range',
}

const shortFlags: { readonly [letter: string]: string } = { w: 'write-out', h: 'help' }

export function toolProgram(env: ProcessEnv, tool: Tool): Program {
  return function* (process) {
    try {
      return yield* runTool(env, process, tool)
    } catch (error) {
      if (!(error instanceof CliFailure)) throw error
      yield* process.errors.write(bytesOf(`Error: ${error.message}\n`))
      return error.code
    }
  }
}

function* runTool(env: ProcessEnv, process: Process, tool: Tool): Task<number> {
  const args = process.args.slice(1)
  const words = findWords(args, tool)
  const [first] = words
  if (first !== undefined && tool.notSimulated.includes(first)) {
    throw new CliFailure(`Kubarium doesn't simulate ${tool.name} ${first}`)
  }
  const names = Object.keys(tool.commands)
  const name = names.find((each) => each.split(' ').every((word, i) => words[i] === word))
  const group = names.filter((each) => first === undefined || each.split(' ')[0] === first)
  if (group.length === 0) {
    const hint = `Run '${tool.name} --help' for usage.`
    throw new CliFailure(`unknown command ${goQuote(first ?? '')} for "${tool.name}"\n${hint}`)
  }
  const command = name === undefined ? undefined : tool.commands[name]
  const { operands, flags } = parseArgs(args, { ...tool.flags, ...command?.flags, help: 'boolean' })
  if (name === undefined || !command || flags.has('help')) {
    yield* process.print(usageOf(tool, name === undefined ? group : [name]))
    return 0
  }
  if (tool.name === 'etcdctl') addVariables(flags, process.variables, tool.flags)
  const ignored = optionNames(unreadFlags.unsimulated).filter((flag) => flags.has(flag))
  yield* reportUnsimulated(
    process,
    ignored.map((flag) => `--${flag}`),
  )
  const exitCode = yield* command.run({
    env,
    process,
    flags,
    operands: operands.slice(name.split(' ').length),
  })
  return exitCode ?? 0
}

/**
 * Returns the arguments that aren't flags or their values. As in cobra, a subcommand's flags may
 * precede it, and an unknown flag is assumed to take a value.
 */
function findWords(args: readonly string[], { flags, commands }: Tool): string[] {
  const tables = [flags, ...Object.values(commands).map((command) => command.flags)]
  const isBoolean = (name: string) =>
    name === 'help' || tables.some((types) => types?.[name] === 'boolean')
  const takesValue = (arg = '') =>
    arg === '-w' || (/^--[^=]+$/.test(arg) && !isBoolean(arg.slice(2)))
  return args.filter((arg, index) => !arg.startsWith('-') && !takesValue(args[index - 1]))
}

function parseArgs(args: readonly string[], types: FlagTypes) {
  const operands: string[] = []
  const flags = new Map<string, string>()
  const rest = [...args]
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--') return { operands: [...operands, ...rest], flags }
    const [, long, letter = '', inline] = /^(?:--([^=]+)|-([^-]))(?:=?(.+)|=)?$/s.exec(arg) ?? []
    if (long === undefined && letter === '') {
      operands.push(arg)
      continue
    }
    const name = long ?? shortFlags[letter]
    if (name === undefined) throw new CliFailure(`unknown shorthand flag: '${letter}' in ${arg}`)
    if (!Object.hasOwn(types, name)) throw new CliFailure(`unknown flag: --${name}`)
    const implied = arg.endsWith('=') ? '' : types[name] === 'boolean' ? 'true' : undefined
    const text = inline ?? implied ?? rest.shift()
    if (text === undefined) throw new CliFailure(`flag needs an argument: ${arg}`)
    const before = name === 'endpoints' ? flags.get(name) : undefined
    setFlag(flags, { name, text: before ? `${before},${text}` : text }, types)
  }
  return { operands, flags }
}

function setFlag(
  flags: Map<string, string>,
  { name, text }: { readonly name: string; readonly text: string },
  types: FlagTypes,
): void {
  const invalid = (reason: string) =>
    new CliFailure(`invalid argument ${goQuote(text)} for "--${name}" flag: ${reason}`)
  const syntaxError = (parser: string) =>
    invalid(`strconv.${parser}: parsing ${goQuote(text)}: invalid syntax`)
  const type = types[name]
  if (type === 'integer' && !/^-?\d{1,15}$/.test(text)) throw syntaxError('ParseInt')
  if (type === 'boolean' && !/^(1|0|t|f|true|false)$/i.test(text)) throw syntaxError('ParseBool')
  const duration = type === 'duration' ? parseGoDuration(text) : undefined
  if (typeof duration === 'string') throw invalid(duration)
  if (type === 'boolean' && /^[0f]/i.test(text)) flags.delete(name)
  else flags.set(name, duration === undefined ? text : `${duration}`)
}

/** Sets flags from variables such as `ETCDCTL_ENDPOINTS`: etcd's `SetPflagsFromEnv`. */
function addVariables(
  flags: Map<string, string>,
  variables: ReadonlyMap<string, string>,
  types: FlagTypes,
): void {
  for (const name of Object.keys(types)) {
    const variable = `ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`
    const text = variables.get(variable)
    if (!text) continue
    if (flags.has(name)) {
      throw new CliFailure(
        `conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)): ${variable}`,
      )
    }
    setFlag(flags, { name, text }, types)
  }
}

function usageOf(tool: Tool, names: readonly string[]): string {
  const commands = names.map((name) => `\t${name.padEnd(20)}${tool.commands[name]?.summary}\n`)
  const list = (types: FlagTypes = {}) => Object.keys(types).map((flag) => `      --${flag}\n`)
  const own = names.length === 1 ? list(tool.commands[names[0] as string]?.flags) : []
  return [
    `NAME:\n\t${tool.name} - ${tool.summary}\n`,
    `USAGE:\n\t${tool.name} [flags]\n`,
    `VERSION:\n\t${etcdVersion}\n`,
    `COMMANDS:\n${commands.join('')}`,
    `OPTIONS:\n${[...own, ...list(tool.flags)].join('')}`,
  ].join('\n')
}

export const versionCommand = (name: string): Command => ({
  summary: `Prints the version of ${name}`,
  *run({ process }) {
    yield* process.print(`${name} version: ${etcdVersion}\nAPI version: 3.6\n`)
  },
})
