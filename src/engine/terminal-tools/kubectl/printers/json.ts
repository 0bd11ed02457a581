const defaultIndent = '    '

/**
 * Formats a value like Go's `json.MarshalIndent` in cli-runtime's `JSONPrinter`, with `<`, `>` and
 * `&` escaped. Undefined fields are omitted.
 */
export function jsonText(value: unknown, indent = defaultIndent, margin = ''): string {
  if (value === null || typeof value !== 'object') return scalarJson(value)
  const inner = margin + indent
  const isList = Array.isArray(value)
  const parts = isList
    ? value.map((item) => jsonText(item, indent, inner))
    : Object.entries(value).flatMap(([key, part]) =>
        part === undefined ? [] : [`${scalarJson(key)}: ${jsonText(part, indent, inner)}`],
      )
  const [open, close] = isList ? '[]' : '{}'
  if (parts.length === 0) return `${open}${close}`
  return `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${margin}${close}`
}

/** Formats a value as JSON on one line, like Go's `json.Marshal`: `{"a":1}`. */
export function compactJson(value: unknown): string {
  if (value === null || typeof value !== 'object') return scalarJson(value)
  if (Array.isArray(value)) return `[${value.map(compactJson).join(',')}]`
  const parts = Object.entries(value).flatMap(([key, part]) =>
    part === undefined ? [] : [`${scalarJson(key)}:${compactJson(part)}`],
  )
  return `{${parts.join(',')}}`
}

function scalarJson(value: unknown): string {
  if (typeof value === 'bigint') return String(value)
  const text = JSON.stringify(value ?? null)
  return typeof value === 'string' ? text.replace(/[<>&\u2028\u2029]/g, unicodeEscape) : text
}

const unicodeEscape = (char: string) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`
