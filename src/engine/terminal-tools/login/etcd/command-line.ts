// The command lines of `etcdctl` and `etcdutl`, with the help and exit codes of etcd's `cobrautl`.

import { type UnreadOptions, unreadGap } from '../../../api/machinery/not-simulated'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import type { Flag, Flags } from '../../../std/pflag/flags'
import { setFlag } from '../../../std/pflag/parse'
import { reportGap } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import { type CobraCommand, type CommandTable, commandTree } from '../../cobra/command'
import { type Cli, parseCommandLine, unknownCommandMessage } from '../../cobra/dispatch'
import { CliFailure, exitCodeOf } from '../../cobra/failure'
import { changedFlags } from '../../cobra/flag-gaps'
import type { MachineCall } from '../machine-call'

export const etcdVersion = '3.6.8'
export const exitCodes = { invalidInput: 3, badFeature: 4, interrupted: 5, badArgs: 128 } as const

export const badArgs = (message: string): CliFailure => new CliFailure(message, exitCodes.badArgs)

export type Commands = CommandTable<MachineCall>
export type EtcdCommand = Commands[string]

export interface EtcdTool {
  readonly name: 'etcdctl' | 'etcdutl'
  readonly short: string
  /** The flags of all subcommands. For `etcdctl`, each can also be an environment variable. */
  readonly globalFlags: readonly Flag[]
  readonly commands: Commands
  /** The subcommands of the real tool that are missing here. */
  readonly notSimulated: readonly string[]
}

/** The flags of both tools that no command reads. */
export const unreadFlags: UnreadOptions = {
  ignored: 'debug dial-timeout initial-memory-map-size keepalive-time keepalive-timeout',
  redundant: 'insecure-transport physical range',
}

export function toolProgram(env: ProcessEnv, tool: EtcdTool): Program {
  return (process) =>
    exitCodeOf(process.computer, runTool(env, process, tool), ({ message }) =>
      process.errors.write(bytesOf(`Error: ${message}\n`)),
    )
}

function cliOf({
  name,
  globalFlags,
  commands,
  notSimulated,
}: EtcdTool): Cli<CobraCommand<MachineCall>> {
  const root = commandTree(name, commands)
  return {
    root,
    globalFlags,
    describeUnknownCommand(word, { command }) {
      if (command !== root) return undefined
      if (notSimulated.includes(word))
        throw new CliFailure(refusedGap('program', `${name} ${word}`))
      return `${unknownCommandMessage(root, word)}\nRun '${name} --help' for usage.`
    },
  }
}

function* runTool(env: ProcessEnv, process: Process, tool: EtcdTool): Task<unknown> {
  const args = process.args.slice(1)
  const { command, path, flags } = yield* parseCommandLine(cliOf(tool), args, process.errors)
  if (flags.is('help') || !command.run) {
    return yield* process.print(usageOf(tool, path, command.flags))
  }
  if (tool.name === 'etcdctl') addVariables(flags, process.variables, tool.globalFlags)
  const gap = unreadGap(changedFlags(flags), unreadFlags)
  if (gap) yield* reportGap(process, gap)
  return yield* command.run({ env, process, flags, operands: flags.operands })
}

/** Sets flags from variables such as `ETCDCTL_ENDPOINTS`: etcd's `SetPflagsFromEnv`. */
function addVariables(
  flags: Flags,
  variables: ReadonlyMap<string, string>,
  definitions: readonly Flag[],
): void {
  for (const flag of definitions) {
    const variable = `ETCDCTL_${flag.name.toUpperCase().replaceAll('-', '_')}`
    const text = variables.get(variable)
    if (!text) continue
    if (flags.has(flag.name)) {
      throw new CliFailure(
        `conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)): ${variable}`,
      )
    }
    const error = setFlag(flags, flag, text)
    if (error) throw new CliFailure(error.message)
  }
}

/** Lists the commands at or below `path`, and the flags. */
function usageOf(tool: EtcdTool, path: string, ownFlags: readonly Flag[] = []): string {
  const commands = Object.entries(tool.commands)
    .filter(([name]) => `${tool.name} ${name} `.startsWith(`${path} `))
    .map(([name, { short }]) => `\t${name.padEnd(20)}${short}\n`)
  const list = (flags: readonly Flag[]) => flags.map(({ name }) => `      --${name}\n`).sort()
  return [
    `NAME:\n\t${tool.name} - ${tool.short}\n`,
    `USAGE:\n\t${tool.name} [flags]\n`,
    `VERSION:\n\t${etcdVersion}\n`,
    `COMMANDS:\n${commands.join('')}`,
    `OPTIONS:\n${[...list(ownFlags), ...list(tool.globalFlags)].join('')}`,
  ].join('\n')
}

export const versionCommand = (name: string): EtcdCommand => ({
  short: `Prints the version of ${name}`,
  *run({ process }) {
    yield* process.print(`${name} version: ${etcdVersion}\nAPI version: 3.6\n`)
  },
})
