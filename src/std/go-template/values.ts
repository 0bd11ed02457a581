import { compareText } from '../go-text'
import { isPlainObject } from '../plain-object'

/**
 * A value in a Go template: JSON data, a `bigint` for Go's `int` (integers that the template itself
 * produces), or undefined for a missing value.
 */
export type Value = unknown

export function goType(value: Value): string {
  if (value === null || value === undefined) return '<nil>'
  if (Array.isArray(value)) return '[]interface {}'
  if (typeof value === 'bigint') return 'int'
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64'
  if (typeof value === 'boolean') return 'bool'
  return typeof value === 'string' ? 'string' : 'map[string]interface {}'
}

export function isTrue(value: Value): boolean {
  if (typeof value === 'bigint') return value !== 0n
  if (Array.isArray(value)) return value.length > 0
  if (isPlainObject(value)) return Object.keys(value).length > 0
  return Boolean(value)
}

/** Formats a value like Go's `%v`. */
export function formatTemplateValue(value: Value): string {
  if (value === null || value === undefined) return '<nil>'
  if (Array.isArray(value)) return `[${value.map(formatTemplateValue).join(' ')}]`
  if (typeof value === 'number') return floatText(value)
  if (!isPlainObject(value)) return String(value)
  const keys = Object.keys(value).sort(compareText)
  return `map[${keys.map((key) => `${key}:${formatTemplateValue(value[key])}`).join(' ')}]`
}

/**
 * Formats a number in its shortest form, with an exponent if its magnitude is below 1e-4: `1.5`,
 * `1.5e-07`.
 */
export function floatText(value: number): string {
  if (Number.isInteger(value)) return String(value)
  const [digits = '', exponent = '0'] = value.toExponential().split('e')
  if (Number(exponent) >= -4 && Number(exponent) < 21) return String(value)
  return `${digits}e${exponentText(exponent)}`
}

export const exponentText = (exponent: string) =>
  `${exponent.startsWith('-') ? '-' : '+'}${exponent.replace(/^[-+]/, '').padStart(2, '0')}`
