import type { Task } from '../../../sim/task'
import { Call } from '../call'
import type { Command } from '../command'
import type { Environment } from '../environment'
import { Failure } from '../failure'
import { type Flag, Flags, readFlags } from '../flags'
import { globalFlags } from '../interface/interface'
import { type Suggestion, suggest, suggestValue } from './suggest'

/** The command that words lead to, and what is left of them. */
export interface Started {
  readonly command: Command
  readonly path: string
  readonly words: readonly string[]
}

const noFiles = ':4\n'
const files = ':0\n'

/**
 * `kubectl __complete WORD … PREFIX`, which a shell asks when Tab is pressed: a line for each word that
 * may stand there, a tab and what it means; last, whether names of files fit as well.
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

interface AskedFlag {
  readonly flag: Flag
  /** What is there of its value. */
  readonly start: string
  /** `-n ku` instead of `--namespace=ku`. */
  readonly isSeparate: boolean
}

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

function flagsIn(known: readonly Flag[], words: readonly string[]): Flags {
  try {
    return readFlags(known, words)
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    return new Flags(new Map(known.map((flag) => [flag.name, flag])))
  }
}
