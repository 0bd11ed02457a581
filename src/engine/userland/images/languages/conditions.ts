// The conditions of a simple Python script, such as a Job's test of its completion index.
import type { Process } from '../../shell/process'

type Value = string | number | undefined
export type ConditionOperand = (process: Process) => Value
export type Condition = (process: Process) => boolean

/**
 * Parses a literal, an environment variable or an assigned name, with `int()` and `%`. Undefined for
 * any other expression.
 */
export function parseOperand(
  text: string,
  names: ReadonlyMap<string, ConditionOperand>,
): ConditionOperand | undefined {
  const [, dividend, divisor] = /^([^%]+)% *([1-9]\d*)$/.exec(text) ?? []
  const numeric = dividend?.trim() ?? /^int\((.+)\)$/.exec(text)?.[1]
  if (numeric !== undefined) {
    const inner = /^int\(int\(/.test(text) ? undefined : parseOperand(numeric, names)
    const modulus = Number(divisor ?? Number.POSITIVE_INFINITY)
    return inner && ((process) => Number(inner(process)) % modulus)
  }
  if (/^\d+$/.test(text)) return () => Number(text)
  if (/^("[^"]*"|'[^']*')$/.test(text)) return () => text.slice(1, -1)
  const variable = /^os\.(?:environ\.get\(|environ\[|getenv\()['"](\w+)['"][)\]]$/.exec(text)?.[1]
  return variable ? ({ variables }) => variables.get(variable) : names.get(text)
}

const comparisons: { readonly [operator: string]: (a: Value, b: Value) => boolean } = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => Number(a) < Number(b),
  '<=': (a, b) => Number(a) <= Number(b),
  '>': (a, b) => Number(a) > Number(b),
  '>=': (a, b) => Number(a) >= Number(b),
}

/** Parses a comparison of two operands. Undefined for any other expression. */
export function parseCondition(
  text: string,
  names: ReadonlyMap<string, ConditionOperand>,
): Condition | undefined {
  const [leftText = '', operator = '', rightText = '', ...more] = text.split(/([=!<>]=|[<>])/)
  const compare = comparisons[operator]
  const [left, right] = [leftText, rightText].map((side) => parseOperand(side.trim(), names))
  if (!compare || !left || !right || more.length > 0) return undefined
  return (process) => compare(left(process), right(process))
}
