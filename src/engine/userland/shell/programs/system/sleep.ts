// `sleep`, in the variants of busybox and GNU coreutils, and busybox's `usleep`.
import { Future, type Task, wait } from '../../../../sim/task'
import { type Micros, seconds } from '../../../../sim/time'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = { short: '', usage: '[N]...' }
const unitSeconds: { readonly [unit: string]: number } = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 }

/**
 * Parses a duration as `sleep` accepts it, such as `1.5`, `2m` or `infinity`. Undefined if the
 * string is invalid.
 */
export function parseDuration(text: string): Micros | undefined {
  if (/^inf(inity)?[smhd]?$/i.test(text)) return Number.POSITIVE_INFINITY
  const [, number, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text) ?? []
  return number === undefined
    ? undefined
    : Math.round(seconds(Number(number) * (unitSeconds[unit] ?? 1)))
}

export function* sleep(process: Process): Task<number> {
  const isGnu = process.style === 'gnu'
  // Busybox's `sleep` parses no options, so it treats even `-1` as a duration.
  const args = process.args.slice(1)
  const options =
    isGnu || args[0] === '--help' ? yield* parseOptions(process, rules) : { operands: args }
  if (typeof options === 'number') return options
  if (options.operands.length === 0)
    return yield* reportUsageError(process, rules, 'missing operand')
  let total = 0
  for (const text of options.operands) {
    const duration = parseDuration(text)
    if (duration === undefined) {
      if (isGnu) return yield* reportUsageError(process, rules, `invalid time interval '${text}'`)
      yield* process.reportError(`invalid number '${text}'`)
      return 1
    }
    total += duration
  }
  const isEndless = total === Number.POSITIVE_INFINITY
  yield* wait(isEndless ? new Future<void>() : process.computer.sleep(total))
  return 0
}

/** The `usleep` program, which sleeps for a number of microseconds. */
export function* usleep(process: Process): Task<number> {
  const micros = Number(process.args[1] ?? Number.NaN)
  if (!(micros >= 0))
    return yield* reportUsageError(process, { short: '', usage: 'N' }, 'missing operand')
  yield* wait(process.computer.sleep(Math.round(micros)))
  return 0
}
