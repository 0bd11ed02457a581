import type { Task } from '../../../../sim/task'
import { Expression } from '../../../regex/expression'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'

/** An invalid `expr` expression. The message is printed to the user. */
class ExprFault extends Error {}

/** The binary operators of `expr`, from the lowest precedence to the highest. */
const levels: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
]

/**
 * The `expr` program, which evaluates the expression that its arguments form. Exits with 1 if the
 * result is empty or zero.
 */
export function* expr(process: Process): Task<number> {
  const words = process.args.slice(1)
  if (words.length === 0) {
    const code = yield* reportUsageError(
      process,
      { short: '', usage: 'EXPRESSION' },
      'missing operand',
    )
    return Math.max(2, code)
  }
  try {
    const rest = words.toReversed()
    const value = worth(rest, 0)
    if (rest.length > 0) {
      const gnu = `syntax error: unexpected argument '${rest.at(-1)}'`
      throw new ExprFault(process.style === 'gnu' ? gnu : 'syntax error')
    }
    yield* process.print(`${value}\n`)
    return isNothing(value) ? 1 : 0
  } catch (fault) {
    if (!(fault instanceof ExprFault)) throw fault
    yield* process.reportError(fault.message)
    return 2
  }
}

function isNothing(value: string): boolean {
  return value === '' || /^-?0+$/.test(value)
}

/**
 * Evaluates the operators of one precedence level and above. `tokens` is a stack with the next
 * token last.
 */
function worth(rest: string[], level: number): string {
  const operators = levels[level]
  if (!operators) return single(rest)
  let left = worth(rest, level + 1)
  while (operators.includes(rest.at(-1) ?? '')) {
    const operator = rest.pop() as string
    left = joint(operator, left, worth(rest, level + 1))
  }
  return left
}

function single(rest: string[]): string {
  const word = rest.pop()
  if (word === undefined) throw new ExprFault('syntax error')
  if (word === '(') {
    const value = worth(rest, 0)
    if (rest.pop() !== ')') throw new ExprFault('syntax error')
    return value
  }
  if (rest.length === 0) return word
  if (word === 'length') return String([...single(rest)].length)
  if (word === 'match') return joint(':', single(rest), single(rest))
  if (word === 'index') {
    const [text, set] = [single(rest), single(rest)]
    return String([...text].findIndex((letter) => set.includes(letter)) + 1)
  }
  if (word === 'substr') {
    const [text, from, length] = [single(rest), Number(single(rest)), Number(single(rest))]
    return from > 0 && length > 0 ? text.slice(from - 1, from - 1 + length) : ''
  }
  return word
}

function joint(operator: string, left: string, right: string): string {
  if (operator === '|') return isNothing(left) ? (right === '' ? '0' : right) : left
  if (operator === '&') return isNothing(left) || isNothing(right) ? '0' : left
  if (operator === ':') return matched(left, right)
  const isNumeric = /^-?\d+$/.test(left) && /^-?\d+$/.test(right)
  if (levels[2]?.includes(operator)) {
    const [a, b] = isNumeric ? [BigInt(left), BigInt(right)] : [left, right]
    const order = a < b ? -1 : a > b ? 1 : 0
    const isTrue = { '<': order < 0, '<=': order <= 0, '>': order > 0, '>=': order >= 0 }[operator]
    return Number(isTrue ?? (order === 0) !== (operator === '!=')).toString()
  }
  if (!isNumeric) throw new ExprFault('non-integer argument')
  const [a, b] = [BigInt(left), BigInt(right)]
  if (operator === '+') return String(a + b)
  if (operator === '-') return String(a - b)
  if (operator === '*') return String(a * b)
  if (b === 0n) throw new ExprFault('division by zero')
  return String(operator === '/' ? a / b : a % b)
}

/**
 * Implements `expr`'s `:` operator: matches a basic regular expression at the start of a string.
 * Returns the first `\(…\)` group if the pattern has one, and otherwise the length of the match.
 */
function matched(text: string, pattern: string): string {
  const expression = Expression.compile(pattern, { kind: 'basic' })
  if (!(expression instanceof Expression)) throw new ExprFault(expression.message)
  const match = expression.exec(text)
  const [whole = '', first = ''] = match?.index === 0 ? match.groups : []
  return expression.groups > 0 ? first : String(whole.length)
}
