// The `nl` command of GNU coreutils and busybox.

import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import { BadExpression, Expression } from '../../../../std/regex/expression'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { eachLine } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'b:i:s:v:w:p',
  gnu: {
    short: 'n:l:h:f:d:',
    long: {
      'body-numbering': 'b',
      'line-increment': 'i',
      'number-separator': 's',
      'starting-line-number': 'v',
      'number-width': 'w',
      'number-format': 'n',
    },
  },
  ignored: 'l h f d',
  redundant: 'p',
  usage: '[OPTIONS] [FILE]...',
}

export function* nl(process: Process): Task<number> {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const numbers = { i: 1, v: 1, w: 6 }
  const descriptions = {
    i: 'line number increment',
    v: 'starting line number',
    w: 'line number field width',
  }
  for (const name of ['i', 'v', 'w'] as const) {
    const text = options.value(name)
    if (text === undefined) continue
    const number = parseSizeOption(text.replace(/^-/, ''))
    if (number === undefined) return yield* reportInvalidNumber(process, text, descriptions[name])
    numbers[name] = text.startsWith('-') ? -number : number
  }
  let number = numbers.v
  const style = options.value('b') ?? 't'
  const format = options.value('n') ?? 'rn'
  const separator = options.value('s') ?? '\t'
  const isNumbered = parseNumberingStyle(style)
  if (!isNumbered) {
    yield* process.reportError(`invalid body numbering style: '${style}'`)
    return 1
  }
  const allOpened = yield* eachLine(process, options.operands, function* write(line) {
    if (!isNumbered(line)) {
      yield* process.write(`${' '.repeat(numbers.w + separator.length)}${line}\n`)
      return
    }
    const text = String(number)
    const zeros = text.replace('-', '').padStart(numbers.w - (number < 0 ? 1 : 0), '0')
    const label =
      format === 'ln'
        ? text.padEnd(numbers.w)
        : format === 'rz'
          ? (number < 0 ? '-' : '') + zeros
          : text.padStart(numbers.w)
    yield* process.print(label + separator)
    yield* process.write(`${line}\n`)
    number += numbers.i
  })
  return allOpened ? 0 : 1
}

/**
 * Returns a predicate for the lines that `nl -b STYLE` numbers: all (`a`), non-empty (`t`), none
 * (`n`) or matching (`pREGEX`). Undefined if the style is invalid.
 */
function parseNumberingStyle(style: string): ((line: Bytes) => boolean) | undefined {
  if (style === 'a') return () => true
  if (style === 't') return (line) => line !== ''
  if (style === 'n') return () => false
  if (!style.startsWith('p')) return undefined
  try {
    const expression = new Expression(style.slice(1), { kind: 'basic' })
    return (line) => expression.test(line)
  } catch (error) {
    if (error instanceof BadExpression) return undefined
    throw error
  }
}
