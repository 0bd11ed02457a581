// The `seq` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { formatNumber } from './format'

const rules = {
  short: '+s:w',
  gnu: { short: 'f:', long: { format: 'f', separator: 's', 'equal-width': 'w' } },
  usage: '[-w] [-s SEP] [FIRST [INC]] LAST',
}

export function* seq(process: Process): Task<number> {
  const args = process.args.slice(1)
  // Insert `--` before the first number, so that a negative number is not parsed as an option.
  const firstNumber = args.findIndex((word, i) => {
    return /^-?[.\d]/.test(word) && !/^-[fs]$/.test(args[i - 1] ?? '')
  })
  const fixedArgs = firstNumber < 0 ? args : args.toSpliced(firstNumber, 0, '--')
  const options = yield* parseProgramFlags(process, rules, fixedArgs)
  if (typeof options === 'number') return options
  const { operands } = options
  if (operands.length === 0) return yield* reportUsageError(process, rules, 'missing operand')
  if (operands.length > 3)
    return yield* reportUsageError(process, rules, `extra operand '${operands[3]}'`)
  const invalid = operands.find((word) => word.trim() === '' || Number.isNaN(Number(word)))
  if (invalid !== undefined) {
    return yield* reportUsageError(process, rules, `invalid floating point argument: '${invalid}'`)
  }
  const [first, step] = [
    operands.length > 1 ? operands[0] : '1',
    operands.length > 2 ? operands[1] : '1',
  ]
  const last = operands.at(-1) as string
  const [from, by, to] = [first, step, last].map(Number) as [number, number, number]
  if (by === 0 && process.style === 'gnu') {
    return yield* reportUsageError(process, rules, `invalid Zero increment value: '${step}'`)
  }
  const decimals = Math.max(...[first, step].map((word) => decimalPlacesOf(word as string)))
  const format = options.value('f')
  const formatter = format === undefined ? undefined : compileFormat(format)
  if (format !== undefined && !formatter) {
    yield* process.reportError(`format '${format}' has no % directive`)
    return 1
  }
  const end = Math.floor((to - from) / by + 1e-9)
  const widths = [from, from + end * by].map((value) => value.toFixed(decimals).length)
  const width = options.has('w')
    ? Math.max(...widths, by === 0 ? 0 : to.toFixed(decimals).length)
    : 0
  const formatValue = (value: number) => {
    if (formatter) return formatter(value)
    return formatNumber({ flags: '0', width, precision: decimals, kind: 'f' }, value)
  }
  const separator = options.value('s') ?? '\n'
  let buffer = ''
  for (let i = 0; by === 0 || i <= end; i++) {
    buffer += (i === 0 ? '' : separator) + formatValue(from + i * by)
    if (buffer.length > chunkMax) {
      yield* process.print(buffer)
      buffer = ''
    }
    const pause = process.busy(4)
    if (pause) yield* wait(pause)
  }
  if (by === 0 || end >= 0) yield* process.print(`${buffer}\n`)
  return 0
}

/** seq flushes its output once it has buffered more than this many bytes. */
const chunkMax = 4_096

const decimalPlacesOf = (number: string) => /\.(\d*)/.exec(number)?.[1]?.length ?? 0

/**
 * Compiles a `seq -f` format such as `node-%02g` to a formatter. Undefined unless the format has
 * exactly one floating-point directive.
 */
function compileFormat(format: string): ((value: number) => string) | undefined {
  const found = /^((?:[^%]|%%)*)%([-+ #0]*)(\d*)(?:\.(\d*))?([efgEFG])((?:[^%]|%%)*)$/.exec(format)
  if (!found) return undefined
  const [, before = '', flags = '', width, precision, kind = 'g', after = ''] = found
  const directive = {
    flags,
    width: Number(width),
    precision: precision === undefined ? undefined : Number(precision),
    kind,
  }
  const unescapePercent = (text: string) => text.replaceAll('%%', '%')
  return (value) =>
    unescapePercent(before) + formatNumber(directive, value) + unescapePercent(after)
}
