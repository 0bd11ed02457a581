// The notice that a program prints or logs for options that it accepts but doesn't simulate. An
// option is a flag, an annotation, a directive or a field of a configuration file.
import { type Gap, type GapKind, ignoredGap, refusedGap } from '../../std/gap'

/**
 * The options that a program accepts but doesn't read. Every kind of program marks them this way. Each
 * list has names that are separated by white space. `name=a|b` exempts the values `a` and `b`, with
 * which the real program behaves as Kubarium does.
 */
export interface UnreadOptions {
  /** The options without which the result would be wrong. Using one is an error. */
  readonly refused?: string
  /** The other options that would change something. Using one prints a notice. */
  readonly ignored?: string
  /** The options whose real effect already holds here, such as `cp -f`. They get no notice. */
  readonly redundant?: string
}

/** An option on a command line. */
export interface GivenOption {
  readonly name: string
  /** The form that the command line used, with its dashes. */
  readonly spelling: string
  readonly value?: string | undefined
}

/** Returns the spellings of the given options that a list of `UnreadOptions` has. */
export function listedOptions(given: readonly GivenOption[], list: string | undefined): string[] {
  if (!list) return []
  const entries = optionEntries(list)
  return given
    .filter(
      ({ name, value }) => entries.has(name) && !entries.get(name)?.some((one) => one === value),
    )
    .map(({ spelling }) => spelling)
}

/** Returns the gap of the first refused option, or else of all ignored ones. Undefined without any. */
export function unreadGap(given: readonly GivenOption[], unread: UnreadOptions): Gap | undefined {
  const [refused] = listedOptions(given, unread.refused)
  return refused
    ? refusedGap('option', refused)
    : ignoredOptions(listedOptions(given, unread.ignored))
}

/** The table of a program that ignores every option that isn't in it. */
export interface OptionSupport extends Pick<UnreadOptions, 'redundant'> {
  /** The options that the program reads. `src/testing/rules/option-reads.ts` checks that it does. */
  readonly simulated: string
}

/**
 * An option table that has every option of the real program in exactly one list.
 * `src/testing/rules/support-tables.test.ts` checks that, and generates the limits page's section.
 */
export type SupportTable = Required<OptionSupport & Pick<UnreadOptions, 'ignored'>>

/** Parses a list of `UnreadOptions` into the exempt values of each name. */
export function optionEntries(list: string): ReadonlyMap<string, readonly string[]> {
  return new Map(
    optionNames(list).map((entry) => {
      const [name = '', values] = entry.split(/=(.*)/)
      return [name, values?.split('|') ?? []]
    }),
  )
}

/** Splits a list of an option table into its names. */
export function optionNames(list = ''): string[] {
  return list.match(/\S+/g) ?? []
}

/** Returns the options that get no notice: the simulated and the redundant ones. */
export function silentOptions({ simulated, redundant = '' }: OptionSupport): ReadonlySet<string> {
  return new Set(optionNames(`${simulated} ${redundant}`))
}

/** Returns the given options that are neither simulated nor redundant, each once. */
export function unsimulatedOptions(given: Iterable<string>, support: OptionSupport): string[] {
  const silent = silentOptions(support)
  return [...new Set(given)].filter((name) => !silent.has(name))
}

/**
 * Returns the gap for ignored options, each named as the user wrote it. `noun` is singular, such as
 * `directive`, for names that need one. Undefined if there are no names.
 */
export function ignoredOptions(
  names: Iterable<string>,
  noun?: string,
  kind: GapKind = 'option',
): Gap | undefined {
  const all = [...new Set(names)]
  if (all.length === 0) return undefined
  const isPlural = all.length > 1
  const article = noun ? `the ${noun}${isPlural ? 's' : ''} ` : ''
  const list = isPlural ? `${all.slice(0, -1).join(', ')} and ${all.at(-1)}` : all[0]
  return ignoredGap(
    kind,
    all.join(', '),
    `Kubarium doesn't simulate ${article}${list}, so ${isPlural ? 'they have' : 'it has'} no effect`,
  )
}
