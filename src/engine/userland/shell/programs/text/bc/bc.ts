// `bc` as a calculator: arithmetic, comparisons, variables and `a(x)`.

import { type Task, wait } from '../../../../../sim/task'
import { micros } from '../../../../../sim/time'
import { recordError, refusedGap } from '../../../../../std/gap'
import { type OptionRules, parseOptions, reportGap } from '../../../options'
import type { Process } from '../../../process'
import { LineReader, openInput } from '../inputs'
import {
  arctangent,
  BcError,
  calculate,
  type Decimal,
  formatDecimal,
  parseDecimal,
  rescale,
} from './decimal'

const rules: OptionRules = {
  short: 'lq',
  long: { mathlib: 'l', quiet: 'q' },
  redundant: 'q',
  usage: '[-lq] [FILE]...',
}
/** The binary operators, from the lowest precedence up. */
const levels = [/^([<>]=?|[=!]=)$/, /^[-+]$/, /^[*/%]$/, /^\^$/]
const unsimulated =
  /\b([io]base|define|print|last)\b|\b(?!a\()[a-z]\w* *[([]|["{]|&&|\|\||\+\+|--|[-+*/]=/
const zero = parseDecimal('0')

export function* bc(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const variables = new Map([['scale', parseDecimal(options.has('l') ? '20' : '0')]])
  for (const name of [...options.operands, '-']) {
    const input = yield* openInput(process, name)
    if (!input) return 1
    const lines = new LineReader(process, input)
    for (let number = 1; ; number++) {
      const line = (yield* lines.next())?.replace(/#.*|\/\*.*?\*\//g, '')
      if (line === undefined) break
      const [feature] = unsimulated.exec(line) ?? []
      if (feature) {
        yield* reportGap(
          process,
          refusedGap(
            'operand',
            feature,
            `Kubarium simulates only arithmetic and variables, not '${feature}'`,
          ),
        )
        return 1
      }
      try {
        for (const statement of line.split(';')) {
          if (/^\s*(quit|halt)\s*$/.test(statement)) return 0
          const output = execute(statement, variables, number)
          // Examples use the series as a CPU load: 5,000 digits take about 12 s.
          if (statement.includes('a('))
            yield* wait(process.compute(micros(1 + ((output.length ** 2) >> 1))))
          yield* process.print(output)
        }
      } catch (error) {
        if (!(error instanceof BcError)) throw error
        yield* process.errors.write(`${recordError(process.computer, error)}\n`)
        if (process.style === 'busybox') return 1
      }
    }
  }
  return 0
}

/** Runs a statement, and returns its output. */
function execute(statement: string, variables: Map<string, Decimal>, line: number): string {
  const tokens: string[] = statement.match(/\d+\.?\d*|\.\d+|[a-z]\w*|[<>=!]=|\S/g) ?? []
  if (tokens.length === 0) return ''
  const scale = Math.max(0, Number(rescale(variables.get('scale') ?? zero, 0).digits))
  const fail = (): never => {
    throw new BcError(`(standard_in) ${line}: syntax error`)
  }
  const operand = (): Decimal => {
    const token = tokens.shift() ?? ''
    if (token === '-') return calculate('-', [zero, operand()], scale)
    if (token === 'a' && tokens[0] === '(') return arctangent(operand(), scale)
    if (/^[a-z]/.test(token)) return variables.get(token) ?? zero
    if (/\d/.test(token)) return parseDecimal(token)
    const value = token === '(' ? expression(0) : fail()
    return tokens.shift() === ')' ? value : fail()
  }
  const expression = (level: number): Decimal => {
    let value = level === levels.length ? operand() : expression(level + 1)
    while (levels[level]?.test(tokens[0] ?? '')) {
      const operator = tokens.shift() as string
      value = calculate(operator, [value, expression(operator === '^' ? level : level + 1)], scale)
    }
    return value
  }
  const [target] = tokens[1] === '=' && /^\s*[a-z]/.test(statement) ? tokens.splice(0, 2) : []
  const value = expression(0)
  if (tokens.length > 0) fail()
  if (target) variables.set(target, value)
  return target ? '' : `${formatDecimal(value).replace(/.{68}(?=.)/g, '$&\\\n')}\n`
}
