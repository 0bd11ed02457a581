import { encodeBase32 } from '../../../../../std/base32'
import { decodeBase64, encodeBase64 } from '../../../../../std/base64'
import { bytesOf, losslessTextOf, textOf } from '../../../../../std/bytes'
import {
  describeValue,
  formatJson,
  formatJsonNumber,
  isArray,
  isObject,
  JqError,
  type Json,
} from './json'

/** Applies a jq format such as `@sh` or `@csv` to a value, like upstream's `f_format`. */
export function applyFormat(format: string, value: Json): string {
  const text = () => toJqString(value)
  switch (format) {
    case 'text':
      return text()
    case 'json':
      return formatJson(value)
    case 'html':
      return text().replace(/[<>&'"]/g, (character) => entities[character] as string)
    case 'uri':
      return encodeURIComponent(text().replace(/\p{Surrogate}/gu, '\ufffd')).replace(
        /[!'()*]/g,
        (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
      )
    case 'sh':
      return (isArray(value) ? value : [value]).map((item) => quoteForShell(item)).join(' ')
    case 'csv':
      return formatRow(value, 'csv', ',', (one) => `"${one.replaceAll('"', '""')}"`)
    case 'tsv':
      return formatRow(value, 'tsv', '\t', (one) =>
        one.replace(/[\\\t\n\r]/g, (character) => tabEscapes[character] as string),
      )
    case 'base64':
      return encodeBase64(bytesOf(text()))
    case 'base64d':
      return textOf(decodeBase64String(text(), value))
    // yq's `@base64d`, which keeps invalid UTF-8.
    case '_base64d':
      return losslessTextOf(decodeBase64String(text(), value))
    case 'base32':
      return base32(text())
    default:
      throw new JqError(`${format} is not a valid format`)
  }
}

const entities: { readonly [character: string]: string } = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&apos;',
  '"': '&quot;',
}
const tabEscapes: { readonly [character: string]: string } = {
  '\\': '\\\\',
  '\t': '\\t',
  '\n': '\\n',
  '\r': '\\r',
}

/** jq's `tostring`: a string stays as it is, and any other value becomes JSON. */
export const toJqString = (value: Json) => (typeof value === 'string' ? value : formatJson(value))

function quoteForShell(value: Json): string {
  if (isArray(value) || isObject(value)) {
    throw new JqError(`${describeValue(value)} can not be escaped for shell`)
  }
  return typeof value === 'string' ? `'${value.replaceAll("'", "'\\''")}'` : formatJson(value)
}

function formatRow(
  value: Json,
  format: string,
  separator: string,
  quote: (text: string) => string,
): string {
  if (!isArray(value))
    throw new JqError(`${describeValue(value)} cannot be ${format}-formatted, only array`)
  const cells = value.map((item) => {
    if (item === null) return ''
    if (typeof item === 'string') return quote(item)
    if (typeof item === 'number') return formatJsonNumber(item)
    if (typeof item === 'boolean') return String(item)
    throw new JqError(`${describeValue(item)} is not valid in a csv row`)
  })
  return cells.join(separator)
}

function decodeBase64String(text: string, value: Json): string {
  const digits = text.replace(/=+$/, '')
  if (/[^A-Za-z0-9+/]/.test(digits) || digits.length % 4 === 1) {
    throw new JqError(`${describeValue(value)} is not valid base64 data`)
  }
  return decodeBase64(digits)
}

function base32(text: string): string {
  const digits = encodeBase32(bytesOf(text))
  return digits.padEnd(Math.ceil(digits.length / 8) * 8, '=')
}
