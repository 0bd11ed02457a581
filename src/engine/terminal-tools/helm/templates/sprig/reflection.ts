// Sprig's `defaults.go` and `reflect.go`.
import { nested, spend } from '../../../../std/go-template/limits'
import { type Functions, func } from '../../../../std/go-template/signature'
import {
  type Dict,
  type GoValue,
  goType,
  Int,
  integerOf,
  isTrue,
  keysOf,
  kindOf,
} from '../../../../std/go-template/values'

export const reflectionFunctions: Functions = {
  default: func('any ...any', (fallback, [value]) => (isTrue(value) ? value : fallback)),
  empty: func('any', (value) => !isTrue(value)),
  coalesce: func('...any', (values) => values.find(isTrue)),
  all: func('...any', (values) => values.every(isTrue)),
  any: func('...any', (values) => values.some(isTrue)),
  ternary: func('any any bool', (ifTrue, ifFalse, condition) => (condition ? ifTrue : ifFalse)),
  typeOf: func('any', goType),
  typeIs: func('string any', (type, value) => goType(value) === type),
  typeIsLike: func('string any', (type, value) => [type, `*${type}`].includes(goType(value))),
  kindOf: func('any', kindOf),
  kindIs: func('string any', (kind, value) => kindOf(value) === kind),
  deepEqual: func('any any', deepEqual),
}

/** Go's `reflect.DeepEqual`. */
export function deepEqual(a: GoValue, b: GoValue): boolean {
  spend(typeof a === 'string' ? 1 + a.length / 256 : 1)
  if (a === b) return true
  if (typeof a !== 'object' || goType(a) !== goType(b)) return false
  if (a instanceof Int) return a.value === integerOf(b)
  const [left, right] = [a as Dict, b as Dict]
  const keys = keysOf(left)
  const isShared = (key: string) => Object.hasOwn(right, key) && deepEqual(left[key], right[key])
  return keys.length === keysOf(right).length && nested(() => keys.every(isShared))
}
