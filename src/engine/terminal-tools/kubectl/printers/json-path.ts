// Prints JSONPath results, like cli-runtime's `JSONPathPrinter`.
import type { PathValues } from '../../../api/json-path/evaluate'
import { JsonPathError } from '../../../api/json-path/syntax'
import { compactJson, jsonText } from './json'

/** Formats JSONPath results for `-o jsonpath=…`. */
export const pathText = (found: readonly PathValues[]) =>
  found.map((values) => values.map(valueText).join(' ')).join('')

/** Formats JSONPath results for `-o jsonpath-as-json=…`, as one JSON array per template part. */
export const pathJson = (found: readonly PathValues[]) =>
  found.map((values) => `${jsonText(values)}\n`).join('')

export function valueText(value: unknown): string {
  if (value === null) return '<nil>'
  return typeof value === 'object' ? compactJson(value) : String(value)
}

/**
 * Normalizes `metadata.name`, `.metadata.name` and `{metadata.name}` to `{.metadata.name}`.
 * kubectl's `RelaxedJSONPathExpression`.
 */
export function relaxedPath(text: string): string {
  if (text === '') return text
  const found = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(text)
  if (found) return `{.${found[1] ?? found[2]}}`
  throw new JsonPathError(
    `unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'`,
  )
}
