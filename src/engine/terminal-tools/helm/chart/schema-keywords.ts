// The keywords of JSON Schema that have no subschemas. Each function returns error messages.

import { bytesOf } from '../../../std/bytes'
import { goQuote, sortedJson } from '../../../std/go-text'
import { groupBy } from '../../../std/group-by'
import { jsonEqual } from '../../../std/json-equal'
import { type Fields, isPlainObject } from '../../../std/plain-object'
import { compileGoRegexp } from '../../../std/regex/go-regexp'
import { HelmError } from './error'

const types = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object']

export const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])

export function display(...values: readonly unknown[]): string {
  const quote = (text: string): string =>
    `'${goQuote(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
  return values
    .map((each) => (typeof each === 'string' ? quote(each) : (each ?? '<nil>')))
    .join(', ')
}

export function matchesPattern(pattern: string, text: string): boolean {
  const expression = compileGoRegexp(pattern)
  if (typeof expression === 'string') throw new HelmError(`values.schema.json: ${expression}`)
  return expression.test(bytesOf(text))
}

/** Checks `type`, `const` and `enum`, after whose failure nothing else is checked. */
export function identityError(schema: Fields, value: unknown): string | undefined {
  const type = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value
  const wanted = [schema.type ?? type].flat() as string[]
  const unknown = wanted.find((name) => !types.includes(name))
  if (unknown) throw new HelmError(`values.schema.json: ${sortedJson(unknown)} is not a type`)
  if (!wanted.includes(type) && !(wanted.includes('integer') && Number.isInteger(value))) {
    return `got ${type}, want ${types.filter((name) => wanted.includes(name)).join(' or ')}`
  }
  const keyword = 'const' in schema ? 'const' : 'enum'
  const allowed = keyword === 'const' ? [schema.const] : schema.enum
  if (!Array.isArray(allowed) || allowed.some((each) => jsonEqual(each, value))) return undefined
  if (allowed.some((each) => each && typeof each === 'object')) return `'${keyword}' failed`
  return `value must be ${allowed.length > 1 ? 'one of ' : ''}${display(...allowed)}`
}

export function* constraintErrors(schema: Fields, value: unknown): Generator<string> {
  if (typeof value === 'number') {
    yield* numberErrors(schema, value)
  } else if (typeof value === 'string') {
    yield* sizeErrors(schema, 'Length', [...value].length)
    if (typeof schema.pattern === 'string' && !matchesPattern(schema.pattern, value)) {
      yield `${display(value)} does not match pattern ${display(schema.pattern)}`
    }
  } else if (Array.isArray(value)) {
    yield* sizeErrors(schema, 'Items', value.length)
    const groups = groupBy(schema.uniqueItems ? value.keys() : [], (i) => sortedJson(value[i]))
    const equal = [...groups.values()].find((indexes) => indexes.length > 1)
    if (equal) yield `items at ${equal[0]} and ${equal[1]} are equal`
  } else if (isPlainObject(value)) {
    yield* sizeErrors(schema, 'Properties', Object.keys(value).length)
    const absent = (names: unknown): unknown[] =>
      listOf(names).filter((name) => !Object.hasOwn(value, String(name)))
    const missing = absent(schema.required)
    const noun = missing.length > 1 ? 'properties' : 'property'
    if (missing.length > 0) yield `missing ${noun} ${display(...missing)}`
    for (const [key, names] of Object.entries(
      schema.dependentRequired ?? schema.dependencies ?? {},
    )) {
      const needed = Object.hasOwn(value, key) && display(...absent(names))
      if (needed) yield `properties ${needed} required, if ${display(key)} exists`
    }
  }
}

const numberRules: { [keyword: string]: (value: number, bound: number) => boolean } = {
  minimum: (value, bound) => value >= bound,
  maximum: (value, bound) => value <= bound,
  exclusiveMinimum: (value, bound) => value > bound,
  exclusiveMaximum: (value, bound) => value < bound,
  // Rounding makes 0.3 a multiple of 0.1, as it is in Helm's exact arithmetic.
  multipleOf: (value, bound) => Number.isInteger(Number((value / bound).toPrecision(15))),
}

function* numberErrors(schema: Fields, value: number): Generator<string> {
  for (const [keyword, holds] of Object.entries(numberRules)) {
    const bound = schema[keyword]
    if (typeof bound === 'number' && !holds(value, bound)) yield boundError(keyword, value, bound)
  }
}

function* sizeErrors(schema: Fields, unit: string, size: number): Generator<string> {
  const [min, max] = [Number(schema[`min${unit}`]), Number(schema[`max${unit}`])]
  if (size < min) yield boundError(`min${unit}`, size, min)
  if (size > max) yield boundError(`max${unit}`, size, max)
}

function boundError(keyword: string, value: number, bound: number): string {
  const grouped = (number: number): string => `${number}`.replace(/(?<!\..*)\B(?=(\d{3})+\b)/g, ',')
  return `${keyword}: got ${grouped(value)}, want ${grouped(bound)}`
}
