import type { Task } from '../../../sim/task'
import { type Flag, impliedValueOf } from '../../../std/pflag/flags'
import { parseFlagSet } from '../../../std/pflag/parse'
import { type FoundCommand, isSpellingOf } from '../../cobra/dispatch'
import { attempt, CliFailure } from '../../cobra/failure'
import type { Command } from '../call'
import { Call } from '../call'
import type { Environment } from '../environment'
import { suggest, suggestValue } from './suggest'

const noFilesDirective = ':4\n'
const filesDirective = ':0\n'

/**
 * Runs `kubectl __complete ARG… PREFIX`, cobra's hidden command that shells call on Tab. Prints one
 * line per candidate (the value, a tab and a description), then a directive that enables or
 * disables file name completion.
 */
export function* complete(
  env: Environment,
  target: FoundCommand<Command>,
  prefix: string,
): Task<number> {
  const { command, path, definitions, remainingArgs } = target
  const pending = findPendingFlag(definitions, remainingArgs.at(-1), prefix)
  const completeArgs = pending?.isSeparate ? remainingArgs.slice(0, -1) : remainingArgs
  // An invalid flag doesn't prevent completion.
  const call = new Call(env, command, path, parseFlagSet(definitions, completeArgs).flags)
  const result = yield* attempt(pending ? suggestValue(call, pending.flag) : suggest(call, prefix))
  const found = result instanceof CliFailure ? [] : result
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
  const [, name, valuePrefix = ''] = /^--([\w-]+)=(.*)$/.exec(prefix) ?? []
  const inlineFlag = definitions.find((flag) => flag.name === name)
  if (inlineFlag) return { flag: inlineFlag, valuePrefix, isSeparate: false }
  const precedingFlag = definitions.find((flag) => isSpellingOf(flag, last))
  return precedingFlag && impliedValueOf(precedingFlag) === undefined
    ? { flag: precedingFlag, valuePrefix: prefix, isSeparate: true }
    : undefined
}
