import type { Task } from '../../../sim/task'
import { Call } from '../call'
import type { Command } from '../command'
import type { Environment } from '../environment'
import { Failure } from '../failure'
import { type Flag, Flags, readFlags } from '../flags'
import { globalFlags } from '../interface/interface'
import { type Suggestion, suggest, suggestValue } from './suggest'

/** The command being completed, and the arguments that remain after removing the command names. */
export interface Started {
  readonly command: Command
  readonly path: string
  readonly words: readonly string[]
}

const noFiles = ':4\n'
const files = ':0\n'

/**
 * Runs `kubectl __complete ARG… PREFIX`, cobra's hidden command that shells call on Tab. Prints one
 * line per candidate (the value, a tab and a description), then a directive that enables or
 * disables file name completion.
 */
export function* complete(env: Environment, started: Started, prefix: string): Task<number> {
  const { command, path, words } = started
  const known = [...globalFlags, ...(command.flags ?? [])]
  const asked = askedFlag(known, words.at(-1), prefix)
  const before = asked?.isSeparate ? words.slice(0, -1) : words
  const call = new Call(env, command, path, flagsIn(known, before))
  let found: readonly Suggestion[] | undefined
  try {
    found = asked ? yield* suggestValue(call, asked.flag) : yield* suggest(call, prefix)
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    found = []
  }
  const start = asked ? asked.start : prefix
  const fitting = (found ?? []).filter(({ value }) => value.startsWith(start))
  const lines = fitting.map(
    ({ value, description }) => `${value}${description ? `\t${description}` : ''}\n`,
  )
  yield* call.print(lines.join('') + (found ? noFiles : files))
  const directive = found ? 'ShellCompDirectiveNoFileComp' : 'ShellCompDirectiveDefault'
  yield* call.tell(`Completion ended with directive: ${directive}`)
  return 0
}

/** A flag whose value is being completed. */
interface AskedFlag {
  readonly flag: Flag
  /** The part of the flag's value that the user has typed so far. */
  readonly start: string
  /** Whether the value is a separate argument (`-n ku`) instead of attached (`--namespace=ku`). */
  readonly isSeparate: boolean
}

/** Returns the flag whose value is being completed. Undefined if `prefix` is not a flag value. */
function askedFlag(known: readonly Flag[], last = '', prefix: string): AskedFlag | undefined {
  const takesValue = ({ kind, bare }: Flag) => kind !== 'bool' && bare === undefined
  const [, name, start = ''] = /^--([\w-]+)=(.*)$/.exec(prefix) ?? []
  const within = known.find((flag) => flag.name === name)
  if (within) return { flag: within, start, isSeparate: false }
  const before = known.find(({ name, short }) => last === `--${name}` || last === `-${short}`)
  return before && takesValue(before)
    ? { flag: before, start: prefix, isSeparate: true }
    : undefined
}

/**
 * Parses the flags typed so far. If they are invalid, returns no flag values instead of failing.
 */
function flagsIn(known: readonly Flag[], words: readonly string[]): Flags {
  try {
    return readFlags(known, words)
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    return new Flags(new Map(known.map((flag) => [flag.name, flag])))
  }
}
