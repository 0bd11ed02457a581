// Writes new values as a person would, in the style of a file.
import { isPlainObject, omitUndefined } from '#engine/std/plain-object'
import type { FileStyle } from './file-style'

/** What YAML 1.1 or kubectl reads as a boolean, a null, a number, a time or a merge key. */
const NOT_A_STRING = [
  /^(y|yes|n|no|true|false|on|off|null|~|=|<<|[-+]?\.(inf|nan))$/i,
  /^[-+]?(0x[\da-f_]+|0[ob][\d_]+|(\d[\d_]*(:[0-5]?\d)*\.?|\.)[\d_]*(e[-+]?\d+)?)$/i,
  /^\d{4}-\d\d?-\d\d?($|[t ])/i,
]
const BLOCK_SYNTAX = /^$|^[\s?:,[\]{}#&*!|>'"%@`]|^-( |$)|^---|:( |$)| #|\s$|[\p{C}\u2028\u2029]/u
const FLOW_SYNTAX = /[,?[\]{}]/
/** Lines that a literal block scalar holds without indicators for indentation or blank lines. */
const LITERAL = /^(?=\S)(?:[^\p{C}\u2028\u2029]|[\t\n])*\S\n?$/u
const COMMAND_LENGTH_MAX = 70

function scalarText(value: unknown): string {
  const isPlain =
    typeof value === 'string' &&
    !BLOCK_SYNTAX.test(value) &&
    !NOT_A_STRING.some((pattern) => pattern.test(value))
  return isPlain ? value : JSON.stringify(value)
}

function fieldsOf(value: unknown): readonly (readonly [string, unknown])[] {
  return isPlainObject(value) ? Object.entries(omitUndefined(value)) : []
}

/** Writes a value on one line, for the inside of a flow collection. */
function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(', ')}]`
  if (isPlainObject(value)) {
    const fields = fieldsOf(value).map(([key, inner]) => `${flowText(key)}: ${flowText(inner)}`)
    return `{${fields.join(', ')}}`
  }
  return FLOW_SYNTAX.test(String(value)) ? JSON.stringify(value) : scalarText(value)
}

/**
 * Writes a value in flow style or in JSON. `indent` is that of its first line, and undefined if the
 * value must stay on that line.
 */
export function inlineText(value: unknown, { jsonIndent }: FileStyle, indent?: string): string {
  if (jsonIndent === undefined) return flowText(value)
  if (indent === undefined) return JSON.stringify(value)
  return JSON.stringify(value, undefined, jsonIndent).replaceAll('\n', `\n${indent}`)
}

/** Writes a field in block style, or an item if `step` is a number. The first line has no indent. */
export function entryLines(
  step: string | number,
  value: unknown,
  style: FileStyle,
): readonly string[] {
  const isItem = typeof step === 'number'
  const head = isItem ? '-'.padEnd(style.item) : `${scalarText(step)}: `
  const indent = isItem ? style.item : style.map
  if (typeof value === 'string' && value.includes('\n') && LITERAL.test(value)) {
    const lines = value.replace(/\n$/, '').split('\n')
    return [`${head}${value.endsWith('\n') ? '|' : '|-'}`, ...indented(lines, indent)]
  }
  const command = step === 'command' || step === 'args' ? commandText(value) : undefined
  const [first, ...rest] = command ? [] : blockLines(value, style)
  if (first === undefined) return [`${head}${command ?? scalarText(value)}`]
  if (isItem) return [`${head}${first}`, ...indented(rest, indent)]
  return [head.trimEnd(), ...indented([first, ...rest], Array.isArray(value) ? style.dash : indent)]
}

/** Writes a command's words on one line. Undefined if they are easier to read one below the other. */
function commandText(words: unknown): string | undefined {
  if (!Array.isArray(words) || !words.every((word) => typeof word === 'string')) return undefined
  const text = `[${words.map((word) => JSON.stringify(word)).join(', ')}]`
  return text.length > COMMAND_LENGTH_MAX || text.includes('\\') ? undefined : text
}

/** Writes the entries of a map or a list in block style. Returns no lines for a scalar or an empty collection. */
function blockLines(value: unknown, style: FileStyle): readonly string[] {
  const entries = Array.isArray(value) ? [...value.entries()] : fieldsOf(value)
  return entries.flatMap(([step, inner]) => entryLines(step, inner, style))
}

export function indented(lines: readonly string[], columns: number): readonly string[] {
  return lines.map((line) => line && ' '.repeat(columns) + line)
}

export function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('')
}

export function documentText(object: unknown, style: FileStyle): string {
  const isJson = style.jsonIndent !== undefined
  return joinLines(isJson ? [inlineText(object, style, '')] : blockLines(object, style))
}
