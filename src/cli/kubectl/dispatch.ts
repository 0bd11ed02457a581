// Finds a kubectl command, parses its flags and runs it, like cobra's `Execute`.
import type { Task } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import { Call, type Kubectl } from './call'
import type { Command } from './command'
import { findSubcommand, unknownCommand } from './command-tree'
import type { Environment } from './environment'
import { Failure, formatFailure, throwAll } from './failure'
import { type Flag, parseFlagSet } from './flags'
import { helpOf } from './help'
import { globalFlags, interfaceOf } from './interface/core'
import { addDefaults, expandAlias, preferencesFor } from './preferences'
import { unsimulatedFlagsNotice } from './unsimulated-flags'

/** Returns kubectl's root command, with these subcommands. */
export const rootCommand = (commands: readonly Command[]): Command => ({
  ...interfaceOf(''),
  commands,
})

const helpFlag: Flag = { name: 'help', short: 'h', kind: 'bool', usage: 'help', isHidden: true }

/** Runs a subcommand, and returns its exit code. `args` doesn't include the program name. */
export function* dispatch(
  kubectl: Kubectl,
  env: Environment,
  args: readonly string[],
): Task<number> {
  try {
    return yield* run(kubectl, env, args)
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    if (error.message !== '')
      yield* env.errors.write(bytesOf(`${formatFailure(error).replace(/\n$/, '')}\n`))
    return error.code
  }
}

function* run(kubectl: Kubectl, env: Environment, args: readonly string[]): Task<number> {
  const { root } = kubectl
  if (args[0] === '__complete') {
    const target = findCommand(root, args.slice(1, -1))
    return yield* kubectl.optionalParts.complete(kubectl, env, {
      ...target,
      prefix: args.at(-1) as string,
    })
  }
  if (args[0] === 'help') return yield* help(root, env, args.slice(1))
  const preferences = preferencesFor(env, args)
  const alias = root.commands?.some(({ name }) => name === args[0])
    ? undefined
    : preferences.aliases?.find(({ name }) => name === args[0])
  const { command, path, remainingArgs } = findCommand(
    root,
    alias ? expandAlias(alias, args.slice(1)) : args,
  )
  const definitions = [...globalFlags, helpFlag, ...(command.flags ?? [])]
  let flags: ReturnType<typeof parseFlagSet>
  try {
    flags = parseFlagSet(definitions, remainingArgs)
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    const message = `${error.message}\nSee '${path} --help' for usage.`
    throw new Failure(message, error.code)
  }
  const commandDefaults = preferences.defaults?.find(
    (defaults) => path === `${root.name} ${defaults.command}`,
  )
  addDefaults(flags, definitions, alias?.options)
  addDefaults(flags, definitions, commandDefaults?.options)
  const level = flags.number('v')
  const loggingEnv = level > 0 ? kubectl.optionalParts.withRequestLog(env, level) : env
  const call = new Call(kubectl, loggingEnv, { command, path, flags })
  for (const { name, deprecated } of definitions) {
    if (deprecated && flags.has(name)) {
      yield* call.printError(`Flag --${name} has been deprecated, ${deprecated}`)
    }
  }
  if (flags.is('help')) {
    yield* call.print(helpOf(command, path))
    return 0
  }
  if (!command.run) return yield* printGroupHelp(root, call)
  const notice = unsimulatedFlagsNotice(path, flags, globalFlags)
  if (notice) yield* call.printError(`Warning: ${notice}`)
  const code = yield* runToCompletion(call, command.run(call))
  if (code !== 0) return code
  if (call.warningCount > 0 && flags.is('warnings-as-errors')) {
    throw new Failure(`${call.warningCount} warning${call.warningCount === 1 ? '' : 's'} received`)
  }
  return 0
}

/**
 * Runs a command's task, then throws its deferred failures together with the failure that ended it,
 * if any.
 */
function* runToCompletion(call: Call, task: Task<unknown>): Task<number> {
  let code: unknown
  try {
    code = yield* task
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    call.deferredFailures.unshift(error)
  }
  if (call.env.flushLog) yield* call.env.flushLog()
  throwAll(call.deferredFailures)
  return typeof code === 'number' ? code : 0
}

/** Runs `kubectl help [COMMAND]`, such as `kubectl help rollout status`. */
function* help(root: Command, env: Environment, args: readonly string[]): Task<number> {
  const { command, path, remainingArgs } = findCommand(root, args)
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

function* printGroupHelp(root: Command, call: Call): Task<number> {
  const { command, path, args } = call
  if (args.length > 0) {
    if (path === root.name) throw unknownCommand(root, args[0] as string)
    if (path !== 'kubectl certificate') {
      throw call.usageError(`unknown command "${args.join(' ')}"`)
    }
  }
  const help = bytesOf(helpOf(command, path))
  yield* (stdoutHelpGroups.includes(path) ? call.env.output : call.env.errors).write(help)
  return path === root.name || path === 'kubectl certificate' ? 0 : 1
}

export const findCommand = (root: Command, args: readonly string[]) =>
  findSubcommand(root, globalFlags, args)
