// The entry point of Helm: finds the command, parses its flags and runs it. Helm's `NewRootCmd`.

import type { Task } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import { type Gap, ignoredGap, refusedGap } from '../../std/gap'
import {
  type Cli,
  commandLineGap,
  parseCommandLine,
  unknownCommandMessage,
} from '../cobra/dispatch'
import { CliFailure, exitCodeOf } from '../cobra/failure'
import type { Environment } from '../kubectl/environment'
import type { HelmCommand } from './call'
import { HelmCall } from './call'
import { commands } from './commands'
import { hubGap } from './commands/search'
import { messageOf } from './errors'
import { globalFlags } from './flags'
import { helpOf, usageLine } from './help'
import { addBuiltIn } from './repository/built-in'
import { ociError, schemeOf } from './repository/getter'

const root: HelmCommand = {
  name: 'helm',
  short: 'Helm installs packages of manifests, called charts. An installed chart is a release.',
  examples: `${addBuiltIn}\nhelm search repo\nhelm install demo kubarium/web\nhelm create mine`,
  commands,
}

const unsimulatedCommands = ['completion', 'plugin', 'push', 'registry', 'verify']

const helm: Cli<HelmCommand> = {
  root,
  globalFlags,
  describeUnknownCommand(word, { command }) {
    if (command !== root) return undefined
    if (!unsimulatedCommands.includes(word))
      return `${unknownCommandMessage(root, word)}\nRun 'helm --help' for usage.`
    const gap = refusedGap(
      'program',
      `helm ${word}`,
      `Kubarium doesn't simulate "helm ${word}". To use your own Helm with this cluster, choose "Use my own kubectl" or run "npm run serve" in a clone of Kubarium.`,
    )
    return { ...gap, isDisplayOnly: word === 'completion' }
  },
  gapOf: ({ path }) => (path === hubGap.name ? hubGap : undefined),
}

export function foreseeGap(args: readonly string[]): Gap | undefined {
  const url = args.find((arg) => schemeOf(arg) === 'oci')
  return url ? ociError(url).gap : commandLineGap(helm, args)
}

/** Runs `helm` and returns its exit code. `args` doesn't include the program name. */
export function runHelm(env: Environment, args: readonly string[]): Task<number> {
  return exitCodeOf(env, run(env, args), (failure) =>
    env.errors.write(bytesOf(`Error: ${messageOf(failure)}\n`)),
  )
}

function* run(env: Environment, args: readonly string[]): Task<void> {
  const { command, path, flags, gap } = yield* parseCommandLine(helm, args, env.errors)
  const call = new HelmCall(env, flags)
  if (flags.is('help') || !command.run) {
    yield* call.print(helpOf(command, path))
    return
  }
  const problem = validateOperandCount(command, call.args.length)
  if (problem) throw new CliFailure(`"${path}" ${problem}\n\nUsage:  ${usageLine(command, path)}`)
  if (gap) yield* call.printError(`Warning: ${env.recordGap(gap)}`)
  if (!/^(secrets?)?$/.test(env.variables.get('HELM_DRIVER') ?? '')) {
    yield* call.printError(`Warning: ${env.recordGap(ignoredGap('option', 'HELM_DRIVER'))}`)
  }
  yield* command.run(call)
}

/** Returns the message of Helm's `require` package. Undefined if the count is valid. */
function validateOperandCount({ args = [0, 0] }: HelmCommand, count: number): string | undefined {
  const [min, max = Number.POSITIVE_INFINITY] = args
  const plural = (n: number) => `${n} argument${n === 1 ? '' : 's'}`
  if (count >= min && count <= max) return undefined
  if (max === 0) return 'accepts no arguments'
  if (min === max) return `requires ${plural(min)}`
  return count < min ? `requires at least ${plural(min)}` : `accepts at most ${plural(max)}`
}
