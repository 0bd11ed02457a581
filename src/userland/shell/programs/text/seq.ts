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
  const words = firstNumber < 0 ? args : args.toSpliced(firstNumber, 0, '--')
  const options = yield* parseProgramFlags(process, rules, words)
  if (typeof options === 'number') return options
  const { operands } = options
  if (operands.length === 0) return yield* reportUsageError(process, rules, 'missing operand')
  if (operands.length > 3)
    return yield* reportUsageError(process, rules, `extra operand '${operands[3]}'`)
  const bad = operands.find((word) => word.trim() === '' || Number.isNaN(Number(word)))
  if (bad !== undefined) {
    return yield* reportUsageError(process, rules, `invalid floating point argument: '${bad}'`)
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
  const places = Math.max(...[first, step].map((word) => placesOf(word as string)))
  const format = options.value('f')
  const directive = format === undefined ? undefined : directiveIn(format)
  if (format !== undefined && !directive) {
    yield* process.reportError(`format '${format}' has no % directive`)
    return 1
  }
  const end = Math.floor((to - from) / by + 1e-9)
  const widths = [from, from + end * by].map((value) => value.toFixed(places).length)
  const width = options.has('w') ? Math.max(...widths, by === 0 ? 0 : to.toFixed(places).length) : 0
  const textOf = (value: number) => {
    if (directive) return directive(value)
    return formatNumber({ flags: '0', width, precision: places, kind: 'f' }, value)
  }
  const separator = options.value('s') ?? '\n'
  let line = ''
  for (let i = 0; by === 0 || i <= end; i++) {
    line += (i === 0 ? '' : separator) + textOf(from + i * by)
    if (line.length > partMax) {
      yield* process.print(line)
      line = ''
    }
    const rest = process.busy(4)
    if (rest) yield* wait(rest)
  }
  if (by === 0 || end >= 0) yield* process.print(`${line}\n`)
  return 0
}

/** seq flushes its output once it has buffered more than this many bytes. */
const partMax = 4_096

const placesOf = (number: string) => /\.(\d*)/.exec(number)?.[1]?.length ?? 0

/**
 * Compiles a `seq -f` format such as `node-%02g` to a formatter. Undefined unless the format has
 * exactly one floating-point directive.
 */
function directiveIn(format: string): ((value: number) => string) | undefined {
  const found = /^((?:[^%]|%%)*)%([-+ #0]*)(\d*)(?:\.(\d*))?([efgEFG])((?:[^%]|%%)*)$/.exec(format)
  if (!found) return undefined
  const [, before = '', flags = '', width, precision, kind = 'g', after = ''] = found
  const directive = {
    flags,
    width: Number(width),
    precision: precision === undefined ? undefined : Number(precision),
    kind,
  }
  const plain = (text: string) => text.replaceAll('%%', '%')
  return (value) => plain(before) + formatNumber(directive, value) + plain(after)
}
