import type { Task } from '../../../sim/task'
import { type Flag, Flags } from '../../../std/pflag/flags'
import { parseFlagSet } from '../../../std/pflag/parse'
import { CliFailure } from '../../cobra/failure'
import type { Command } from '../call'
import { Call } from '../call'
import type { Environment } from '../environment'
import { globalFlags } from '../interface/interface'
import { type Suggestion, suggest, suggestValue } from './suggest'

/** The command being completed, and the arguments that remain after removing the command names. */
export interface CompletionTarget {
  readonly command: Command
  readonly path: string
  readonly remainingArgs: readonly string[]
}

const noFilesDirective = ':4\n'
const filesDirective = ':0\n'

/**
 * Runs `kubectl __complete ARG… PREFIX`, cobra's hidden command that shells call on Tab. Prints one
 * line per candidate (the value, a tab and a description), then a directive that enables or
 * disables file name completion.
 */
export function* complete(
  env: Environment,
  target: CompletionTarget,
  prefix: string,
): Task<number> {
  const { command, path, remainingArgs } = target
  const definitions = [...globalFlags, ...(command.flags ?? [])]
  const pending = findPendingFlag(definitions, remainingArgs.at(-1), prefix)
  const completeArgs = pending?.isSeparate ? remainingArgs.slice(0, -1) : remainingArgs
  const call = new Call(env, command, path, parseFlagsLeniently(definitions, completeArgs))
  let found: readonly Suggestion[] | undefined
  try {
    found = pending ? yield* suggestValue(call, pending.flag) : yield* suggest(call, prefix)
  } catch (error) {
    if (!(error instanceof CliFailure)) throw error
    found = []
  }
  const typedPrefix = pending ? pending.valuePrefix : prefix
  const matching = (found ?? []).filter(({ value }) => value.startsWith(typedPrefix))
  const lines = matching.map(
    ({ value, description }) => `${value}${description ? `\t${description}` : ''}\n`,
  )
  yield* call.print(lines.join('') + (found ? noFilesDirective : filesDirective))
  const directive = found ? 'ShellCompDirectiveNoFileComp' : 'ShellCompDirectiveDefault'
  yield* call.printError(`Completion ended with directive: ${directive}`)
  return 0
}

/** A flag whose value is being completed. */
interface PendingFlag {
  readonly flag: Flag
  /** The part of the flag's value that the user has typed so far. */
  readonly valuePrefix: string
  /** Whether the value is a separate argument (`-n ku`) instead of attached (`--namespace=ku`). */
  readonly isSeparate: boolean
}

/** Returns the flag whose value is being completed. Undefined if `prefix` is not a flag value. */
function findPendingFlag(
  definitions: readonly Flag[],
  last = '',
  prefix: string,
): PendingFlag | undefined {
  const takesValue = ({ kind, bare }: Flag) => kind !== 'bool' && bare === undefined
  const [, name, valuePrefix = ''] = /^--([\w-]+)=(.*)$/.exec(prefix) ?? []
  const inlineFlag = definitions.find((flag) => flag.name === name)
  if (inlineFlag) return { flag: inlineFlag, valuePrefix, isSeparate: false }
  const precedingFlag = definitions.find(
    ({ name, short }) => last === `--${name}` || last === `-${short}`,
  )
  return precedingFlag && takesValue(precedingFlag)
    ? { flag: precedingFlag, valuePrefix: prefix, isSeparate: true }
    : undefined
}

/**
 * Parses the flags typed so far. If they are invalid, returns no flag values instead of failing.
 */
function parseFlagsLeniently(definitions: readonly Flag[], args: readonly string[]): Flags {
  try {
    return parseFlagSet(definitions, args)
  } catch (error) {
    if (!(error instanceof CliFailure)) throw error
    return new Flags(new Map(definitions.map((flag) => [flag.name, flag])))
  }
}
