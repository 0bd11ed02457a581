// The flags of a real program that the simulation ignores or refuses.
import { ignoredOptions } from '../../api/machinery/not-simulated'
import { type Gap, refusedGap } from '../../std/gap'
import { defineFlags, type Flag, type Flags } from '../../std/pflag/flags'
import type { FlagError } from '../../std/pflag/parse'

/** A flag is `refused` if the command's result would be wrong without it. */
export type FlagHandling = 'ignored' | 'refused'

export const withHandling = (handling: FlagHandling, flags: readonly Flag[]): Flag[] =>
  flags.map((flag) => ({ ...flag, handling }))

/** Like `defineFlags`, for flags that only print a notice. */
export const ignoredFlags: typeof defineFlags = (lists) =>
  withHandling('ignored', defineFlags(lists))

/** Returns the gap of the first refused flag, or else of all ignored ones. Undefined without any. */
export function flagsGap(namesOf: (handling: FlagHandling) => readonly string[]): Gap | undefined {
  const [refused] = namesOf('refused')
  if (refused) return refusedGap('option', `--${refused}`)
  return ignoredOptions(namesOf('ignored').map((name) => `--${name}`))
}

/** Returns the gap of the flags that are set, and were defined by `withHandling`. */
export const definedFlagsGap = (definitions: readonly Flag[], flags: Flags): Gap | undefined =>
  flagsGap((handling) =>
    definitions
      .filter((flag) => 'handling' in flag && flag.handling === handling)
      .flatMap(({ name }) => (flags.isDefault(name) ? [] : name)),
  )

/** Describes a flag's error in a program that defines only some of the real one's flags. */
export const unknownFlagGap = ({ message, unknownFlag: flag }: FlagError): string | Gap =>
  flag
    ? refusedGap('option', flag, `unknown flag, or Kubarium doesn't simulate it: ${flag}`)
    : message
