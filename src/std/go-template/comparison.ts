// The comparisons behind `eq`, `lt` and related functions in Go's `text/template`.
import { TemplateError } from './syntax'
import { formatTemplateValue, goType, type Value } from './values'

const incompatible = 'incompatible types for comparison'
const invalid = 'invalid type for comparison'

type Kind = 'bool' | 'int' | 'float' | 'string' | undefined

function kindOf(value: Value): Kind {
  if (typeof value === 'bigint') return 'int'
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float'
  if (typeof value === 'boolean') return 'bool'
  return typeof value === 'string' ? 'string' : undefined
}

const isMissing = (value: Value) => value === undefined || value === null

export function isEqualToAny(value: Value, others: readonly Value[]): boolean {
  if (others.length === 0) throw new TemplateError('missing argument for comparison')
  return others.some((other) => isEqual(value, other))
}

function isEqual(a: Value, b: Value): boolean {
  if (isMissing(a) || isMissing(b)) return isMissing(a) === isMissing(b)
  if (kindOf(a) !== kindOf(b)) {
    throw new TemplateError(`${incompatible}: ${goType(a)} and ${goType(b)}`)
  }
  if (kindOf(a) === undefined) {
    throw new TemplateError(`non-comparable type ${formatTemplateValue(a)}: ${goType(a)}`)
  }
  return kindOf(a) === 'int' ? BigInt(a as number) === BigInt(b as number) : a === b
}

/**
 * Compares two Go template values: negative if `a` is less than `b`, zero if they are equal, and
 * positive otherwise. Throws if their types can't be ordered.
 */
export function compareTemplateValues(a: Value, b: Value): number {
  const [kind, other] = [kindOf(a), kindOf(b)]
  if (kind === undefined || other === undefined) throw new TemplateError(invalid)
  if (kind !== other) throw new TemplateError(`${incompatible}: ${goType(a)} and ${goType(b)}`)
  if (kind === 'bool') throw new TemplateError(invalid)
  const [left, right] = [a as string, b as string]
  return left < right ? -1 : left > right ? 1 : 0
}
