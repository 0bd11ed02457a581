// The flags of a cobra program that the simulation ignores or refuses.
import {
  type GivenOption,
  optionNames,
  type UnreadOptions,
  unreadGap,
} from '../../api/machinery/not-simulated'
import { type Gap, refusedGap } from '../../std/gap'
import { defineFlags, type Flag, type Flags } from '../../std/pflag/flags'
import type { FlagError } from '../../std/pflag/parse'

/**
 * Defines hidden flags that a command doesn't read. A name with `=` takes a value, whose default may
 * follow: `'no-trunc f|format= shell=bash'`.
 */
export const defineUnreadFlags = (unread: UnreadOptions): Flag[] =>
  Object.entries(unread).flatMap(([handling, list]) =>
    optionNames(list)
      .flatMap((entry) => defineFlags({ [entry.includes('=') ? 'string' : 'bool']: entry }))
      .map((flag) => ({ ...flag, isHidden: true, handling })),
  )

/** Returns the flags that are set, apart from those that only repeat their defaults. */
export const changedFlags = (flags: Flags): readonly GivenOption[] =>
  flags.names.flatMap((name) => (flags.isDefault(name) ? [] : { name, spelling: `--${name}` }))

/** Returns the gap of the flags that are set, and were defined by `defineUnreadFlags`. */
export function definedFlagsGap(definitions: readonly Flag[], flags: Flags): Gap | undefined {
  const listOf = (handling: keyof UnreadOptions) =>
    definitions
      .flatMap((flag) => ('handling' in flag && flag.handling === handling ? flag.name : []))
      .join(' ')
  return unreadGap(changedFlags(flags), { refused: listOf('refused'), ignored: listOf('ignored') })
}

/** Describes a flag's error in a program that defines only some of the real one's flags. */
export const unknownFlagGap = ({ message, unknownFlag: flag }: FlagError): string | Gap =>
  flag
    ? refusedGap('option', flag, `unknown flag, or Kubarium doesn't simulate it: ${flag}`)
    : message
