// The comparisons behind `eq`, `lt` and related functions in Go's `text/template`.
import { sprintf } from './printf'
import { fail } from './syntax'
import { type GoValue, goType, integerOf, isNil, kindOf } from './values'

const invalid = 'invalid type for comparison'

const unbox = (value: GoValue): GoValue => integerOf(value) ?? value ?? null

function checkCompatible(a: GoValue, b: GoValue): void {
  if (typeof unbox(a) === typeof unbox(b)) return
  fail(`incompatible types for comparison: ${goType(a)} and ${goType(b)}`)
}

export function isEqualToAny(value: GoValue, others: readonly GoValue[]): boolean {
  if (others.length === 0) fail('missing argument for comparison')
  return others.some((other) => isEqual(value, other))
}

function isEqual(a: GoValue, b: GoValue): boolean {
  if (isNil(a) || isNil(b)) return isNil(a) === isNil(b)
  checkCompatible(a, b)
  if (typeof unbox(a) !== 'object') return unbox(a) === unbox(b)
  if (kindOf(a) === kindOf(b)) return fail(sprintf('non-comparable type %s: %T', [b, b]))
  return fail(sprintf('non-comparable types %s: %T, %T: %v', [a, a, b, b]))
}

/**
 * Compares two Go template values: negative if `a` is less than `b`, zero if they are equal, and
 * positive otherwise. Throws if their types can't be ordered.
 */
export function compareTemplateValues(a: GoValue, b: GoValue): number {
  const [left, right] = [unbox(a) as string, unbox(b) as string]
  if (typeof left === 'object' || typeof right === 'object') fail(invalid)
  checkCompatible(a, b)
  if (typeof a === 'boolean') fail(invalid)
  return left < right ? -1 : left > right ? 1 : 0
}
