import type { Task } from '../../../../sim/task'
import { Expression } from '../../../../std/regex/expression'
import { reportUsageError } from '../../options'
import type { Process } from '../../process'

/** An invalid `expr` expression. The message is printed to the user. */
class ExprError extends Error {}

/** The binary operators of `expr`, from the lowest precedence to the highest. */
const precedenceLevels: readonly (readonly string[])[] = [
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
  const args = process.args.slice(1)
  if (args.length === 0) {
    const code = yield* reportUsageError(
      process,
      { short: '', usage: 'EXPRESSION' },
      'missing operand',
    )
    return Math.max(2, code)
  }
  try {
    const tokens = args.toReversed()
    const value = evaluate(tokens, 0)
    if (tokens.length > 0) {
      const gnuMessage = `syntax error: unexpected argument '${tokens.at(-1)}'`
      throw new ExprError(process.style === 'gnu' ? gnuMessage : 'syntax error')
    }
    yield* process.print(`${value}\n`)
    return isEmptyOrZero(value) ? 1 : 0
  } catch (error) {
    if (!(error instanceof ExprError)) throw error
    yield* process.reportError(error.message)
    return 2
  }
}

function isEmptyOrZero(value: string): boolean {
  return value === '' || /^-?0+$/.test(value)
}

/**
 * Evaluates the operators of one precedence level and above. `tokens` is a stack with the next
 * token last.
 */
function evaluate(tokens: string[], level: number): string {
  const operators = precedenceLevels[level]
  if (!operators) return evaluatePrimary(tokens)
  let left = evaluate(tokens, level + 1)
  while (operators.includes(tokens.at(-1) ?? '')) {
    const operator = tokens.pop() as string
    left = applyOperator(operator, left, evaluate(tokens, level + 1))
  }
  return left
}

function evaluatePrimary(tokens: string[]): string {
  const token = tokens.pop()
  if (token === undefined) throw new ExprError('syntax error')
  if (token === '(') {
    const value = evaluate(tokens, 0)
    if (tokens.pop() !== ')') throw new ExprError('syntax error')
    return value
  }
  if (tokens.length === 0) return token
  if (token === 'length') return String([...evaluatePrimary(tokens)].length)
  if (token === 'match') return applyOperator(':', evaluatePrimary(tokens), evaluatePrimary(tokens))
  if (token === 'index') {
    const [text, set] = [evaluatePrimary(tokens), evaluatePrimary(tokens)]
    return String([...text].findIndex((char) => set.includes(char)) + 1)
  }
  if (token === 'substr') {
    const [text, from, length] = [
      evaluatePrimary(tokens),
      Number(evaluatePrimary(tokens)),
      Number(evaluatePrimary(tokens)),
    ]
    return from > 0 && length > 0 ? text.slice(from - 1, from - 1 + length) : ''
  }
  return token
}

function applyOperator(operator: string, left: string, right: string): string {
  if (operator === '|') return isEmptyOrZero(left) ? (right === '' ? '0' : right) : left
  if (operator === '&') return isEmptyOrZero(left) || isEmptyOrZero(right) ? '0' : left
  if (operator === ':') return matchPattern(left, right)
  const isNumeric = /^-?\d+$/.test(left) && /^-?\d+$/.test(right)
  if (precedenceLevels[2]?.includes(operator)) {
    const [a, b] = isNumeric ? [BigInt(left), BigInt(right)] : [left, right]
    const order = a < b ? -1 : a > b ? 1 : 0
    const isTrue = { '<': order < 0, '<=': order <= 0, '>': order > 0, '>=': order >= 0 }[operator]
    return Number(isTrue ?? (order === 0) !== (operator === '!=')).toString()
  }
  if (!isNumeric) throw new ExprError('non-integer argument')
  const [a, b] = [BigInt(left), BigInt(right)]
  if (operator === '+') return String(a + b)
  if (operator === '-') return String(a - b)
  if (operator === '*') return String(a * b)
  if (b === 0n) throw new ExprError('division by zero')
  return String(operator === '/' ? a / b : a % b)
}

/**
 * Implements `expr`'s `:` operator: matches a basic regular expression at the start of a string.
 * Returns the first `\(…\)` group if the pattern has one, and otherwise the length of the match.
 */
function matchPattern(text: string, pattern: string): string {
  const expression = Expression.compile(pattern, { kind: 'basic' })
  if (!(expression instanceof Expression)) throw new ExprError(expression.message)
  const match = expression.exec(text)
  const [fullMatch = '', firstGroup = ''] = match?.index === 0 ? match.groups : []
  return expression.groups > 0 ? firstGroup : String(fullMatch.length)
}
