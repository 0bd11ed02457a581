import { parsesAsYamlNumber, parsesAsYamlTime } from './yaml-scalar'

const indent = '  '
const reservedScalars =
  /^(null|~|t|f|true|false|y|yes|on|n|no|off|[-+]?\.inf|\.nan|[-+]?(inf|infinity)|nan)$/i
const bareKey = /^[\p{L}\p{N}_]([\p{L}\p{N}_./-]*[\p{L}\p{N}_])?$/u

/**
 * Formats a value as KYAML, the JSON-like subset of YAML that quotes every string and uses braces.
 * cli-runtime's `KYAMLPrinter`.
 */
export const kyamlText = (value: unknown) => `---\n${nodeText(value, '')}\n`

function nodeText(value: unknown, margin: string): string {
  if (value === null || value === undefined) return 'null'
  if (typeof value === 'string') return quoteString(value, margin)
  if (typeof value !== 'object') return String(value)
  return Array.isArray(value) ? listText(value, margin) : mapText(value, margin)
}

function listText(items: readonly unknown[], margin: string): string {
  if (items.length === 0) return '[]'
  if (items.every((item) => item !== null && typeof item === 'object')) {
    return `[${items.map((item) => nodeText(item, margin)).join(', ')}]`
  }
  const inner = margin + indent
  return `[\n${items.map((item) => `${inner}${nodeText(item, inner)},\n`).join('')}${margin}]`
}

function mapText(value: object, margin: string): string {
  const inner = margin + indent
  const lines = Object.entries(value).flatMap(([key, part]) =>
    part === undefined ? [] : [`${inner}${keyText(key)}: ${nodeText(part, inner)},\n`],
  )
  return lines.length === 0 ? '{}' : `{\n${lines.join('')}${margin}}`
}

function keyText(key: string): string {
  const isBare =
    bareKey.test(key) &&
    !reservedScalars.test(key) &&
    !parsesAsYamlNumber(key) &&
    !parsesAsYamlTime(key)
  return isBare ? key : `"${[...key].map(charText).join('')}"`
}

/**
 * Quotes a string. A multi-line string is printed on several lines, each ending in a backslash that
 * continues it.
 */
function quoteString(text: string, margin: string): string {
  if (!text.includes('\n')) return `"${[...text].map(charText).join('')}"`
  const inner = margin + indent
  const lines = text.split('\n')
  const last = lines.pop() as string
  const lineText = (line: string) => {
    const start = /^\s/.test(line) ? '\\' : ' '
    return `${inner}${start}${[...line].map(charText).join('')}`
  }
  const completeLines = lines.map((line) => `${lineText(line)}\\n\\\n`).join('')
  return `"\\\n${completeLines}${last === '' ? '' : `${lineText(last)}\\\n`}${inner}"`
}

const escapes: { readonly [char: string]: string } = {
  '"': '\\"',
  '\\': '\\\\',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\v': '\\v',
  '\0': '\\0',
  '\x1b': '\\e',
  '\u0085': '\\N',
  '\u00a0': '\\_',
  '\u2028': '\\L',
  '\u2029': '\\P',
}

function charText(char: string): string {
  const escapeSequence = escapes[char]
  if (escapeSequence !== undefined) return escapeSequence
  if (/[\p{L}\p{M}\p{N}\p{P}\p{S} \t]/u.test(char)) return char
  const code = char.codePointAt(0) as number
  if (code < 0x20 || code === 0x7f) return `\\x${code.toString(16).padStart(2, '0')}`
  return code < 0x10000
    ? `\\u${code.toString(16).padStart(4, '0')}`
    : `\\U${code.toString(16).padStart(8, '0')}`
}
