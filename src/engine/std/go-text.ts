// Formats and compares values as Go does, so that messages match Kubernetes' exactly.

const UNPRINTABLE = /[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u

const ESCAPES: { readonly [char: string]: string } = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
  '"': '\\"',
}

/**
 * Quotes a string as Go's `%q` does: double quotes and Go's escapes, with printable Unicode
 * unescaped.
 */
export function goQuote(text: string): string {
  if (/^[ !#-[\]-~]*$/.test(text)) return `"${text}"`
  let out = '"'
  for (const char of text) {
    const escaped = ESCAPES[char]
    if (escaped !== undefined) out += escaped
    else if (!UNPRINTABLE.test(char)) out += char
    else out += escapeCode(char.codePointAt(0)!)
  }
  return `${out}"`
}

function escapeCode(code: number): string {
  if (code < 0x20 || code === 0x7f) return `\\x${code.toString(16).padStart(2, '0')}`
  // `losslessTextOf` stores a byte of invalid UTF-8 as a lone surrogate.
  if (code >= 0xdc80 && code <= 0xdcff) return `\\x${(code & 0xff).toString(16)}`
  if (code < 0x10000) return `\\u${code.toString(16).padStart(4, '0')}`
  return `\\U${code.toString(16).padStart(8, '0')}`
}

/**
 * Compares strings by UTF-16 code unit, independent of the host's locale. For ASCII, this is the
 * byte order in which Go sorts map keys.
 */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}

/**
 * Serializes a value as Go's `json.Marshal` does: `<`, `>` and `&` are escaped, and the keys of
 * string maps are sorted. An object with any non-string value counts as a struct and keeps its key
 * order.
 */
export function goJson(value: unknown): string {
  if (value === undefined || value === null) return 'null'
  if (typeof value === 'string') return escapeHtml(JSON.stringify(value))
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[${value.map(goJson).join(',')}]`
  const entries = Object.entries(value).filter((entry) => entry[1] !== undefined)
  if (entries.every((entry) => typeof entry[1] === 'string')) {
    entries.sort((a, b) => compareText(a[0], b[0]))
  }
  const parts = entries.map(([key, item]) => `${escapeHtml(JSON.stringify(key))}:${goJson(item)}`)
  return `{${parts.join(',')}}`
}

/** Escapes `<`, `>` and `&` in JSON text, as Go does. */
export function escapeHtml(text: string): string {
  return text.replace(
    /[<>&\u2028\u2029]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** Formats a number as Go's `%g` does: `1.5`, `1e+06`, `1.5e-07`. */
export function goFloat(value: number, digitsMax = 6): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf'
  const isPlain = value === 0 || (Math.abs(value) >= 1e-4 && Math.abs(value) < 10 ** digitsMax)
  return isPlain ? String(value) : padExponent(value.toExponential())
}

/** Go writes an exponent with at least two digits. */
export const padExponent = (text: string): string => text.replace(/e[-+](?=\d$)/, '$&0')

/** Formats a plain value as Go's `%v` does: `map[a:1 b:2]`, `[x y]`, `<nil>`. */
export function goValue(value: unknown): string {
  if (value === undefined || value === null) return '<nil>'
  if (Array.isArray(value)) return `[${value.map(goValue).join(' ')}]`
  if (typeof value !== 'object') return String(value)
  const entries = Object.entries(value).sort((a, b) => compareText(a[0], b[0]))
  return `map[${entries.map(([key, item]) => `${key}:${goValue(item)}`).join(' ')}]`
}

/**
 * Returns a copy of a value with the keys of every object sorted, which is how Go marshals
 * unstructured objects.
 */
export function sortKeys<T>(value: T): T {
  if (value === null || typeof value !== 'object') return value
  if (Array.isArray(value)) return value.map(sortKeys) as T
  const entries = Object.entries(value).filter(([, part]) => part !== undefined)
  entries.sort(([a], [b]) => compareText(a, b))
  return Object.fromEntries(entries.map(([key, part]) => [key, sortKeys(part)])) as T
}

/** Serializes a value as JSON with sorted keys, as Go marshals maps. */
export function sortedJson(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null'
  if (Array.isArray(value)) return `[${value.map(sortedJson).join(',')}]`
  const entries = Object.entries(value).sort((a, b) => compareText(a[0], b[0]))
  return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${sortedJson(item)}`).join(',')}}`
}

/** Copies a JSON value with its keys sorted, so that it prints the same from every client. */
export const withSortedKeys = (value: object): unknown =>
  JSON.parse(sortedJson(JSON.parse(JSON.stringify(value))))
