// jq's arithmetic and comparison operators, the `binop_*` functions upstream.
import {
  compareJson,
  describeValue,
  isArray,
  isObject,
  JqError,
  type JqObject,
  type Json,
} from './json'
import { withOrigin } from './origins'
import { isJsonEqual } from './paths'
import type { JqOperator } from './syntax'

const stringLengthMax = 1 << 28

export function applyOperator(operator: JqOperator, a: Json, b: Json): Json {
  switch (operator) {
    case '==':
      return compareJson(a, b) === 0
    case '!=':
      return compareJson(a, b) !== 0
    case '<':
      return compareJson(a, b) < 0
    case '<=':
      return compareJson(a, b) <= 0
    case '>':
      return compareJson(a, b) > 0
    case '>=':
      return compareJson(a, b) >= 0
    case '+':
      return addValues(a, b)
    case '-':
      if (typeof a === 'number' && typeof b === 'number') return a - b
      if (isArray(a) && isArray(b))
        return a.filter((item) => !b.some((other) => isJsonEqual(item, other)))
      return fail(a, b, 'subtracted')
    case '*':
      return multiplyValues(a, b)
    case '/':
      if (typeof a === 'string' && typeof b === 'string') return splitString(a, b)
      if (typeof a !== 'number' || typeof b !== 'number') return fail(a, b, 'divided')
      return b === 0 ? fail(a, b, 'divided because the divisor is zero') : a / b
    case '%': {
      const operation = 'divided (remainder)'
      if (typeof a !== 'number' || typeof b !== 'number') return fail(a, b, operation)
      const [dividend, divisor] = [Math.trunc(a), Math.abs(Math.trunc(b))]
      if (Number.isNaN(a) || Number.isNaN(b)) return Number.NaN
      return divisor === 0
        ? fail(a, b, `${operation} because the divisor is zero`)
        : (dividend % divisor) + 0
    }
  }
}

function fail(a: Json, b: Json, operation: string): never {
  throw new JqError(`${describeValue(a)} and ${describeValue(b)} cannot be ${operation}`)
}

export function addValues(a: Json, b: Json): Json {
  if (a === null) return b
  if (b === null) return a
  if (typeof a === 'number' && typeof b === 'number') return a + b
  if (typeof a === 'string' && typeof b === 'string') {
    if (a.length + b.length > stringLengthMax) throw new JqError('String too long')
    return a + b
  }
  if (isArray(a) && isArray(b)) return withOrigin(a, [...a, ...b])
  if (isObject(a) && isObject(b)) return withOrigin(a, new Map([...a, ...b]))
  return fail(a, b, 'added')
}

function multiplyValues(a: Json, b: Json): Json {
  if (typeof a === 'number' && typeof b === 'number') return a * b
  if (isObject(a) && isObject(b)) return mergeDeep(a, b)
  const [text, times] = typeof a === 'string' ? [a, b] : [b, a]
  if (typeof text !== 'string' || typeof times !== 'number') return fail(a, b, 'multiplied')
  if (times < 0) return null
  const count = Math.floor(times)
  if (text.length * count > stringLengthMax) throw new JqError('Repeat string result too long')
  return text.repeat(count)
}

/** Merges two objects recursively, as jq's `*` does. */
function mergeDeep(a: JqObject, b: JqObject): JqObject {
  const all = new Map(a)
  for (const [key, value] of b) {
    const old = all.get(key)
    const areObjects = old !== undefined && isObject(old) && isObject(value)
    all.set(key, areObjects ? mergeDeep(old, value) : value)
  }
  return withOrigin(a, all)
}

export function splitString(text: string, separator: string): Json {
  if (text === '') return []
  return separator === '' ? [...text] : text.split(separator)
}

export function negate(value: Json): Json {
  if (typeof value === 'number') return -value
  throw new JqError(`${describeValue(value)} cannot be negated`)
}
