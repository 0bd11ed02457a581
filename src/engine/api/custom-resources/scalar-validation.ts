// Validates a value's type, and the constraints on strings and numbers: kube-openapi's
// `typeValidator`, `stringValidator`, `formatValidator` and `numberValidator`.

import { bytesOf } from '../../std/bytes'
import { goFloat, goJson, goQuote } from '../../std/go-text'
import { jsonEqual } from '../../std/json-equal'
import { compileGoRegexp } from '../../std/regex/go-regexp'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { type FieldError, invalid, notSupported, tooLong } from '../machinery/field'
import { hasFormat, supportedFormat } from './formats'

/** The error for a violated constraint: `spec.x: Invalid value: 0: spec.x in body should be…`. */
export const violation = (path: string, value: unknown, rule: string): FieldError =>
  invalid(path, value, `${path} in body ${rule}`)

function typeError(path: string, expected: string, actual: string): FieldError {
  const error = violation(path, actual, `must be of type ${expected}: ${goQuote(actual)}`)
  return { ...error, type: 'FieldValueTypeInvalid' }
}

function typeNameOf(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'array'
  if (typeof value !== 'number') return typeof value
  return Number.isInteger(value) && Math.abs(value) <= 2 ** 63 ? 'integer' : 'number'
}

/** Go's names for the formats of decoded JSON numbers. */
const numberFormats: { readonly [type: string]: string } = { integer: 'int64', number: 'float64' }

export function typeErrors(schema: JSONSchemaProps, value: unknown, path: string): FieldError[] {
  const { type = '' } = schema
  const types = schema['x-kubernetes-int-or-string'] ? ['integer', 'string'] : [type]
  const actual = typeNameOf(value)
  if (types[0] === '' || types.includes(actual) || (value === null && schema.nullable)) return []
  if (actual === 'integer' && type === 'number') return []
  const format = value === null ? undefined : supportedFormat(schema)
  if (format && actual !== 'string' && actual !== 'array') {
    return [typeError(path, format, numberFormats[actual] ?? '')]
  }
  return [typeError(path, types.join(','), actual)]
}

export function enumErrors(schema: JSONSchemaProps, value: unknown, path: string): FieldError[] {
  const allowed: readonly unknown[] = schema.enum ?? []
  if (allowed.length === 0 || (value !== null && allowed.some((one) => jsonEqual(one, value)))) {
    return []
  }
  const names = allowed.map((one) => (typeof one === 'string' ? one : goJson(one)))
  return [notSupported(path, value, names)]
}

export function stringErrors(schema: JSONSchemaProps, text: string, path: string): FieldError[] {
  const first = lengthError(schema, text, path) ?? patternError(schema, text, path)
  const errors = first ? [first] : []
  const format = supportedFormat(schema)
  if (format && !hasFormat(text, format)) errors.push(typeError(path, format, text))
  return errors
}

function lengthError(
  { minLength, maxLength }: JSONSchemaProps,
  text: string,
  path: string,
): FieldError | undefined {
  if (minLength === undefined && maxLength === undefined) return undefined
  const { length } = [...text]
  if (length > (maxLength ?? length)) {
    return tooLong(path, maxLength ?? 0, maxLength === 1 ? 'byte' : 'bytes')
  }
  if (length >= (minLength ?? 0)) return undefined
  return violation(path, text, `should be at least ${minLength} chars long`)
}

function patternError(
  { pattern }: JSONSchemaProps,
  text: string,
  path: string,
): FieldError | undefined {
  if (!pattern) return undefined
  const expression = compileGoRegexp(pattern)
  if (typeof expression !== 'string' && expression.test(bytesOf(text))) return undefined
  return violation(path, text, `should match '${pattern}'`)
}

const float32Max = 3.4028234663852886e38

function isInRange({ type }: JSONSchemaProps, format: string | undefined, value: number): boolean {
  if (type === 'number') return format !== 'float' || Math.abs(value) <= float32Max
  if (type !== 'integer') return true
  return format === 'int32' ? (value | 0) === value : typeNameOf(value) === 'integer'
}

export function numberErrors(schema: JSONSchemaProps, value: number, path: string): FieldError[] {
  const { type, multipleOf, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema
  const errors: FieldError[] = []
  const format = supportedFormat(schema)
  if (!isInRange(schema, format, value)) {
    const which = format ? `with format ${format}` : '(default format)'
    errors.push(invalid('', '', `Checked value must be of type ${type} ${which} in ${path}`))
  }
  const add = (rule: string, bound: number) => {
    const isIntegral = Number.isInteger(value) && Number.isInteger(bound)
    errors.push(violation(path, value, `${rule} ${isIntegral ? bound : goFloat(bound)}`))
  }
  if (multipleOf !== undefined) {
    const factor = value / multipleOf
    const isWhole = Math.abs(factor - Math.round(factor)) <= 1e-9 * Math.abs(factor)
    if (!isWhole) add('should be a multiple of', multipleOf)
  }
  if (minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum)) {
    add(`should be greater than${exclusiveMinimum ? '' : ' or equal to'}`, minimum)
  }
  if (maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum)) {
    add(`should be less than${exclusiveMaximum ? '' : ' or equal to'}`, maximum)
  }
  return errors
}
