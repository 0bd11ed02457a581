// The entry point of Helm: finds the command, parses its flags and runs it. Helm's `NewRootCmd`.

import { notSimulatedNotice } from '../../api/machinery/not-simulated'
import type { Task } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import { parseFlagSet } from '../../std/pflag/parse'
import { findSubcommand, unknownCommand } from '../cobra/dispatch'
import { CliFailure } from '../cobra/failure'
import type { Environment } from '../kubectl/environment'
import type { Command } from './call'
import { Call } from './call'
import { commands } from './commands'
import { messageOf } from './errors'
import { globalFlags, unsimulatedNotice } from './flags'
import { helpOf, usageLine } from './help'
import { addBuiltIn } from './repository/built-in'

const root: Command = {
  name: 'helm',
  short: 'Helm installs packages of manifests, called charts. An installed chart is a release.',
  examples: [addBuiltIn, 'helm search repo', 'helm install demo kubarium/web', 'helm create mine'],
  commands,
}

const unsimulatedCommands = ['completion', 'plugin', 'push', 'registry', 'verify']

/** Runs `helm` and returns its exit code. `args` doesn't include the program name. */
export function* runHelm(env: Environment, args: readonly string[]): Task<number> {
  try {
    yield* run(env, args[0] === 'help' ? [...args.slice(1), '--help'] : args)
    return 0
  } catch (error) {
    yield* env.errors.write(bytesOf(`Error: ${messageOf(error)}\n`))
    return 1
  }
}

function* run(env: Environment, args: readonly string[]): Task<void> {
  const { command, path, remainingArgs } = findSubcommand(root, globalFlags, args)
  if (command === root && /^[^-]/.test(args[0] ?? '')) throw missingCommand(args[0] as string)
  const definitions = [...globalFlags, ...(command.flags ?? [])]
  const call = new Call(env, parseFlagSet(definitions, remainingArgs))
  if (command === root && call.args[0]) throw missingCommand(call.args[0])
  for (const { name, deprecated } of definitions) {
    if (deprecated && call.flags.has(name)) {
      yield* call.printError(`Flag --${name} has been deprecated, ${deprecated}`)
    }
  }
  if (call.flags.is('help') || !command.run) {
    yield* call.print(helpOf(command, path))
    return
  }
  const problem = validateOperandCount(command, call.args.length)
  if (problem) throw new CliFailure(`"${path}" ${problem}\n\nUsage:  ${usageLine(command, path)}`)
  const notice = unsimulatedNotice(definitions, call.flags)
  if (notice) yield* call.printError(`Warning: ${notice}`)
  if (!/^(secrets?)?$/.test(env.variables.get('HELM_DRIVER') ?? '')) {
    yield* call.printError(`Warning: ${notSimulatedNotice(['HELM_DRIVER'])}`)
  }
  yield* command.run(call)
}

function missingCommand(name: string): CliFailure {
  return new CliFailure(
    unsimulatedCommands.includes(name)
      ? `Kubarium doesn't simulate "helm ${name}". To use your own Helm with this cluster, choose "Use my own kubectl" or run "kubarium serve".`
      : `${unknownCommand(root, name).message}\nRun 'helm --help' for usage.`,
  )
}

/** Returns the message of Helm's `require` package. Undefined if the count is valid. */
function validateOperandCount({ args = [0, 0] }: Command, count: number): string | undefined {
  const [min, max = Number.POSITIVE_INFINITY] = args
  const plural = (n: number) => `${n} argument${n === 1 ? '' : 's'}`
  if (count >= min && count <= max) return undefined
  if (max === 0) return 'accepts no arguments'
  if (min === max) return `requires ${plural(min)}`
  return count < min ? `requires at least ${plural(min)}` : `accepts at most ${plural(max)}`
}
