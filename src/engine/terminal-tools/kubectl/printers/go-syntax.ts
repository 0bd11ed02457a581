import { compareText, goQuote } from '../../../std/go-text'

/** Formats a value like Go's `%#v`: `map[string]interface {}{"a":1}`. */
export function goSyntax(value: unknown): string {
  if (value === null || value === undefined) return 'interface {}(nil)'
  if (typeof value === 'string') return goQuote(value)
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`
  const entries = Object.entries(value).sort(([a], [b]) => compareText(a, b))
  const parts = entries.map(([key, part]) => `${goQuote(key)}:${goSyntax(part)}`)
  return `map[string]interface {}{${parts.join(', ')}}`
}
