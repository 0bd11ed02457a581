import { goFloat } from '../../../std/go-text'
import { compareKeys } from './yaml-keys'
import { scalarText } from './yaml-scalar'

const indentWidth = 2
/** A YAML map key longer than this is written on its own line, in the explicit `? key` form. */
const keyLengthMax = 128

/**
 * Formats a value like cli-runtime's `YAMLPrinter` (`-o yaml`): keys are sorted, lists are not
 * indented and long strings are folded. Undefined fields are omitted.
 */
export function yamlText(value: unknown): string {
  if (isEmpty(value) || typeof value !== 'object') return `${inline(value, 0, indentWidth)}\n`
  const lines: string[] = []
  write(lines, value as object, 0, '')
  return `${lines.join('\n')}\n`
}

const isEmpty = (value: unknown) =>
  value === null ||
  value === undefined ||
  (typeof value === 'object' && Object.values(value).every((part) => part === undefined))

/**
 * Appends the lines of a map or a list. `start` is the prefix of the first line, such as `- ` for a
 * list item.
 */
function write(lines: string[], value: object, indent: number, start: string): void {
  let before = start
  const margin = ' '.repeat(indent)
  if (Array.isArray(value)) {
    for (const item of value) {
      writeItem(lines, item, indent, `${before}- `)
      before = margin
    }
    return
  }
  const fields = value as { readonly [key: string]: unknown }
  const keys = Object.keys(fields).filter((key) => fields[key] !== undefined)
  for (const key of keys.sort(compareKeys)) {
    const name = scalarText(key, { column: indent, indent: indent + indentWidth, isKey: true })
    const isLong = key.length > keyLengthMax
    if (isLong) lines.push(`${before}? ${name}`)
    writeValue(lines, fields[key], indent, isLong ? `${margin}:` : `${before}${name}:`)
    before = margin
  }
}

function writeItem(lines: string[], item: unknown, indent: number, start: string): void {
  if (isEmpty(item) || typeof item !== 'object') {
    lines.push(`${start}${inline(item, indent + indentWidth, indent + indentWidth)}`)
  } else write(lines, item as object, indent + indentWidth, start)
}

function writeValue(lines: string[], value: unknown, indent: number, start: string): void {
  if (isEmpty(value) || typeof value !== 'object') {
    lines.push(`${start} ${inline(value, start.length + 1, indent + indentWidth)}`)
    return
  }
  lines.push(start)
  const inner = Array.isArray(value) ? indent : indent + indentWidth
  write(lines, value as object, inner, ' '.repeat(inner))
}

function inline(value: unknown, column: number, indent: number): string {
  if (value === null || value === undefined) return 'null'
  if (typeof value === 'string') return scalarText(value, { column, indent })
  if (typeof value === 'object') return Array.isArray(value) ? '[]' : '{}'
  const isFloat =
    typeof value === 'number' && !(Number.isInteger(value) && Math.abs(value) < 2 ** 64)
  return isFloat ? goFloat(value) : String(value)
}
