// Sprig's `strings.go`. Lengths and offsets count bytes.
import { fromByteArray, losslessTextOf } from '../../../../std/bytes'
import { checkLength, spend } from '../../../../std/go-template/limits'
import { sprintf } from '../../../../std/go-template/printf'
import { type Functions, func } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import {
  type Dict,
  dictOf,
  formatTemplateValue,
  type GoValue,
  isNil,
  itemsOf,
  sliceString,
  stringBytes,
  withType,
} from '../../../../std/go-template/values'
import { stringList } from '../values'

export const stringFunctions: Functions = {
  hello: func('', () => 'Hello!'),
  toString: func('any', toText),
  toStrings: func('any', (list) => stringList(toTexts(list))),
  trim: func('string', (text) => text.trim()),
  trimAll: func('string string', trimAll),
  trimall: func('string string', trimAll),
  trimPrefix: func('string string', (prefix, text) =>
    text.startsWith(prefix) ? text.slice(prefix.length) : text,
  ),
  trimSuffix: func('string string', (suffix, text) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  // Go maps each character to one character, so `ß` has no upper case.
  upper: func('string', (text) => text.replace(/[^ß]+/g, (part) => part.toUpperCase())),
  lower: func('string', (text) => text.toLowerCase()),
  contains: func('string string', (part, text) => text.includes(part)),
  hasPrefix: func('string string', (prefix, text) => text.startsWith(prefix)),
  hasSuffix: func('string string', (suffix, text) => text.endsWith(suffix)),
  trunc: func('int string', (count, text) =>
    count < 0 ? sliceString(text, count) : sliceString(text, 0, count),
  ),
  substr: func('int int string', substring),
  repeat: func('int string', repeat),
  quote: func('...any', (values) =>
    toTexts(values)
      .map((text) => sprintf('%q', [text]))
      .join(' '),
  ),
  squote: func('...any', (values) =>
    toTexts(values)
      .map((text) => `'${text}'`)
      .join(' '),
  ),
  cat: func('...any', (values) => toTexts(values).join(' ')),
  indent: func('int string', indent),
  nindent: func('int string', (width, text) => `\n${indent(width, text)}`),
  replace: func('string string string', (old, replacement, text) =>
    join(old === '' ? ['', ...split(text, ''), ''] : split(text, old), replacement),
  ),
  plural: func('string string int', (one, many, count) => (count === 1 ? one : many)),
  join: func('string any', (separator, list) => join(toTexts(list), separator)),
  sortAlpha: func('any', (list) => stringList(toTexts(list ?? '<nil>').sort())),
  splitList: func('string string', (separator, text) => stringList(split(text, separator))),
  split: func('string string', (separator, text) => splitToDict(separator, -1, text)),
  splitn: func('string int string', splitToDict),
}

/** Sprig's `strval`. */
export function toText(value: GoValue): string {
  return formatTemplateValue(
    value instanceof Uint8Array ? losslessTextOf(fromByteArray(value)) : value,
  )
}

const toTexts = (list: GoValue): string[] =>
  (itemsOf(list) ?? [list]).filter((item) => !isNil(item)).map(toText)

export function split(text: string, separator: string): string[] {
  const parts = separator === '' ? [...text] : text.split(separator)
  spend(parts.length)
  return parts
}

export function join(parts: readonly string[], separator: string): string {
  checkLength((parts.length - 1) * separator.length)
  return parts.join(separator)
}

function splitToDict(separator: string, count: number, text: string): Dict {
  const parts = count === 0 ? [] : split(text, separator)
  if (count > 0 && parts.length > count) parts.push(parts.splice(count - 1).join(separator))
  const dict = dictOf(parts, (part, index) => [`_${index}`, part])
  return withType(dict, { name: 'map[string]string', zero: '' })
}

function repeat(count: number, text: string): string {
  if (count < 0) fail('strings: negative Repeat count')
  checkLength(count * text.length)
  return text.repeat(count)
}

function indent(width: number, text: string): string {
  const margin = repeat(width, ' ')
  return margin + join(split(text, '\n'), `\n${margin}`)
}

function trimAll(cutset: string, text: string): string {
  const [cut, chars] = [new Set(split(cutset, '')), split(text, '')]
  const isKept = (char: string) => !cut.has(char)
  return chars.slice(chars.findIndex(isKept), chars.findLastIndex(isKept) + 1).join('')
}

function substring(start: number, end: number, text: string): string {
  const { length } = stringBytes(text)
  const stop = end < 0 || end > length ? length : end
  const outOfRange = 'runtime error: slice bounds out of range'
  if (start < 0 && stop !== end) fail(`${outOfRange} [:${end}] with length ${length}`)
  if (start > stop) fail(`${outOfRange} [${start}:${stop}]`)
  return sliceString(text, Math.max(0, start), stop)
}
