// The entry point of kubectl: finds the command, parses its flags and runs it. kubectl's
// `NewKubectlCommand`.

import type { Task } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import type { Gap } from '../../std/gap'
import {
  type Cli,
  commandLineGap,
  findCommand,
  parseCommandLine,
  unknownCommandMessage,
} from '../cobra/dispatch'
import { attempt, CliFailure, exitCodeOf } from '../cobra/failure'
import type { Command } from './call'
import { Call } from './call'
import { commands } from './commands'
import { complete } from './completion/complete'
import type { Environment } from './environment'
import { formatFailure, throwAll } from './failure'
import { helpOf } from './help'
import { globalFlags, interfaceOf } from './interface/interface'
import { findPlugin, pluginGap } from './plugins'
import { addDefaults, expandAlias, preferencesFor } from './preferences'
import { writeEndOf } from './refused-write'
import { verbosity, withRequestLog } from './request-log'
import { unreadFlagsGap } from './unsimulated-flags'

const root: Command = { ...interfaceOf(''), commands }

const kubectl: Cli<Command> = {
  root,
  globalFlags,
  describeUnknownCommand: (word, { command }) =>
    command === root ? (pluginGap(word) ?? unknownCommandMessage(root, word)) : undefined,
  describeFlagError: ({ message }, { path }) => `${message}\nSee '${path} --help' for usage.`,
  gapOf: ({ path }, flags) => unreadFlagsGap(path, flags, globalFlags),
}

export const foreseeGap = (args: readonly string[]): Gap | undefined =>
  commandLineGap(kubectl, args)

/** Runs `kubectl` and returns its exit code. `args` doesn't include the program name. */
export function* runKubectl(env: Environment, args: readonly string[]): Task<number> {
  let error: string | undefined
  const code = yield* exitCodeOf(env, run(env, args), function* (failure) {
    if (failure.message === '') return
    error = formatFailure(failure).replace(/\n$/, '')
    yield* env.errors.write(bytesOf(`${error}\n`))
  })
  const end = writeEndOf(commandPathOf(args), args, error)
  if (end) env.onWriteEnd?.(end)
  return code
}

function* run(env: Environment, args: readonly string[]): Task<number> {
  if (args[0] === '__complete') {
    return yield* complete(env, findCommand(kubectl, args.slice(1, -1)), args.at(-1) as string)
  }
  if (args[0] === 'help') return yield* help(env, args.slice(1))
  const preferences = preferencesFor(env, args)
  const isBuiltIn = commands.some(({ name }) => name === args[0])
  const alias = isBuiltIn ? undefined : preferences.aliases?.find(({ name }) => name === args[0])
  const plugin = isBuiltIn || alias ? undefined : findPlugin(env, args)
  if (plugin) return yield* env.run(plugin)
  const expanded = alias ? expandAlias(alias, args.slice(1)) : args
  const { command, path, flags } = yield* parseCommandLine(kubectl, expanded, env.errors)
  const commandDefaults = preferences.defaults?.find(
    (defaults) => path === `${root.name} ${defaults.command}`,
  )
  addDefaults(flags, alias?.options)
  addDefaults(flags, commandDefaults?.options)
  const level = flags.number('v')
  const call = new Call(
    level < verbosity.urls ? env : withRequestLog(env, level),
    command,
    path,
    flags,
  )
  if (flags.is('help')) {
    yield* call.print(helpOf(command, path))
    return 0
  }
  if (!command.run) return yield* printGroupHelp(call)
  // A kuberc may have added flags.
  const gap = unreadFlagsGap(path, flags, globalFlags)
  if (gap?.handling === 'refused') throw new CliFailure(gap)
  if (gap) yield* call.printError(`Warning: ${env.recordGap(gap)}`)
  const code = yield* runToCompletion(call, command.run(call))
  if (code !== 0) return code
  if (call.warningCount > 0 && flags.is('warnings-as-errors')) {
    throw new CliFailure(
      `${call.warningCount} warning${call.warningCount === 1 ? '' : 's'} received`,
    )
  }
  return 0
}

/**
 * Runs a command's task, then throws its deferred failures together with the failure that ended it,
 * if any.
 */
function* runToCompletion(call: Call, task: Task<unknown>): Task<number> {
  const code = yield* attempt(task)
  if (code instanceof CliFailure) call.deferredFailures.unshift(code)
  if (call.env.flushLog) yield* call.env.flushLog()
  throwAll(call.deferredFailures)
  return typeof code === 'number' ? code : 0
}

/** Runs `kubectl help [COMMAND]`, such as `kubectl help rollout status`. */
function* help(env: Environment, args: readonly string[]): Task<number> {
  const { command, path, remainingArgs } = findCommand(kubectl, args)
  const text = helpOf(command, path)
  const topics = remainingArgs.filter((word) => !word.startsWith('-'))
  if (command !== root || topics.length === 0) {
    yield* env.output.write(bytesOf(text))
    return 0
  }
  const [, commandList] = /\n\n(Basic[\s\S]*)$/.exec(text) ?? []
  const quotedTopics = topics.map((topic) => `\`${topic}\``).join(' ')
  yield* env.errors.write(bytesOf(`Unknown help topic [${quotedTopics}]\n\n\n${commandList}`))
  return 0
}

/**
 * The command groups that print their help to stdout when run without a subcommand. All other
 * groups print it to stderr.
 */
const stdoutHelpGroups = ['kubectl', 'kubectl certificate', 'kubectl rollout']

function* printGroupHelp(call: Call): Task<number> {
  const { command, path, args } = call
  if (args.length > 0 && path !== 'kubectl certificate') {
    throw call.usageError(`unknown command "${args.join(' ')}"`)
  }
  const help = bytesOf(helpOf(command, path))
  yield* (stdoutHelpGroups.includes(path) ? call.env.output : call.env.errors).write(help)
  return path === root.name || path === 'kubectl certificate' ? 0 : 1
}

/** Returns the full name of the command that `args` select, such as `kubectl rollout undo`. */
export const commandPathOf = (args: readonly string[]): string => findCommand(kubectl, args).path
