import { ignoredOptions, type UnreadOptions, unreadGap } from '../../api/machinery/not-simulated'
import type { Task } from '../../sim/task'
import {
  type Gap,
  type GapKind,
  ignoredGap,
  type ProgramError,
  recordError,
  refusedGap,
} from '../../std/gap'
import { type OptionNames, Options, parseOptionsInto, unknownOption } from './getopt'
import type { Process, Style } from './process'

/** `src/testing/rules/option-tables.test.ts` checks that a program reads every option that it doesn't mark. */
export interface OptionTable extends OptionNames, UnreadOptions {}

export interface OptionRules extends OptionTable {
  /**
   * The text that `--help` prints after the program's name. Further lines can describe the options.
   */
  readonly usage: string
  /** The additional options of the program's GNU variant. */
  readonly gnu?: Partial<OptionNames>
  /**
   * How many operands the program reads. Further ones print a notice. Undefined if it reads or
   * rejects them all, which `option-tables.test.ts` checks.
   */
  readonly operandsMax?: number
  /** The exit code for usage errors in each variant. Defaults to 1. */
  readonly usageExitCodes?: { readonly [style in Style]?: number }
}

/**
 * Parses a program's options. Returns an exit code instead if it has printed the help text or a
 * usage error.
 */
export function* parseOptions(
  process: Process,
  rules: OptionRules,
  args: readonly string[] = process.args.slice(1),
): Task<Options | number> {
  const isGnu = process.style === 'gnu'
  const options = new Options()
  const { short, long, gnu = {} } = rules
  const allNames = { short: short + (gnu.short ?? ''), long: { ...long, ...gnu.long } }
  const error = parseOptionsInto(options, args, isGnu ? allNames : rules)
  if (isGnu ? options.has('help') : args.length === 1 && args[0] === '--help') {
    yield* (isGnu ? process.output : process.errors).write(usageText(process, rules))
    return 0
  }
  if (error) {
    yield* process.reportError(isGnu ? error.gnu : error.busybox)
    const code = yield* reportUsageError(process, rules)
    // Busybox is known to lack the additional options of the GNU variant.
    const unknown =
      error.unknown && parseOptionsInto(new Options(), [error.unknown], allNames)?.unknown
    if (unknown) yield* reportGap(process, unknownGap('option', unknown))
    return code
  }
  if (!(yield* reportUnread(process, options, rules))) return 1
  if (rules.operandsMax !== undefined)
    yield* reportIgnoredOperands(process, options.operands.slice(rules.operandsMax))
  return options
}

/** The gap for a name that a program rejects, but that the real program may know. */
export const unknownGap = (kind: GapKind, name: string): Gap =>
  refusedGap(kind, name, `${name} is unknown, or Kubarium doesn't simulate it`)

/**
 * Like `parseOptions`, for a program whose table lacks many of the real one's options. An unknown
 * option is ignored, with a notice.
 */
export function* parseKnownOptions(
  process: Process,
  table: OptionTable,
  args: readonly string[] = process.args.slice(1),
): Task<Options | number> {
  const options = new Options()
  const error = parseOptionsInto(options, args, { ...table, keepsUnknown: true })
  if (error) yield* process.reportError(error.gnu)
  const ignored = `${table.ignored ?? ''} ${unknownOption}`
  return !error && (yield* reportUnread(process, options, { ...table, ignored })) ? options : 1
}

/** Reports the options that the program doesn't read. Returns false if it refuses one. */
export function* reportUnread(
  process: Process,
  options: Options,
  unread: UnreadOptions,
): Task<boolean> {
  const gap = unreadGap(options.entries, unread)
  if (gap) yield* reportGap(process, gap)
  return gap?.handling !== 'refused'
}

/** Prints an error or a notice to standard error, after the program's name, and records its gap. */
export const reportGap = (process: Process, error: string | Gap | ProgramError): Task<void> =>
  process.reportError(recordError(process.computer, error))

/** Records ignored options and prints their notice to standard error, unless there are none. */
export function* reportUnsimulated(
  process: Process,
  names: Iterable<string>,
  noun?: string,
): Task<void> {
  const gap = ignoredOptions(names, noun)
  if (gap) yield* reportGap(process, gap)
}

/** Like `reportUnsimulated`, for the words of a selector or other operands. */
export function* reportIgnoredOperands(process: Process, words: readonly string[]): Task<void> {
  const name = words.join(' ')
  if (name === '') return
  yield* reportGap(
    process,
    ignoredGap('operand', name, `Kubarium doesn't simulate "${name}" here, so it has no effect`),
  )
}

/**
 * Reports a usage error and returns its exit code. GNU programs print the message and a hint;
 * busybox prints the usage text.
 */
export function* reportUsageError(
  process: Process,
  rules: OptionRules,
  text?: string,
): Task<number> {
  const isGnu = process.style === 'gnu'
  if (isGnu && text) yield* process.reportError(text)
  const hint = `Try '${process.args[0]} --help' for more information.\n`
  yield* process.errors.write(isGnu ? hint : usageText(process, rules))
  return rules.usageExitCodes?.[process.style] ?? 1
}

const busyboxBanner = 'BusyBox v1.37.0 (2025-08-05 16:40:33 UTC) multi-call binary.\n'

function usageText({ args, style }: Process, { usage }: OptionRules): string {
  const [name = ''] = args
  if (style === 'gnu') return `Usage: ${name} ${usage}\n`
  return `${busyboxBanner}\nUsage: ${`${name.split('/').at(-1)} ${usage}`.trimEnd()}\n`
}
