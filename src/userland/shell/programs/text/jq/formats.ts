import { encodeBase32 } from '../../../../../api/machinery/base32'
import { decodeBase64, encodeBase64 } from '../../../../../api/machinery/base64'
import { bytesOf, textOf } from '../../../../files/bytes'
import { isArray, isObject, JqError, type Json, numberText, shown, written } from './json'

/** Applies a jq format such as `@sh` or `@csv` to a value, like upstream's `f_format`. */
export function formatted(format: string, value: Json): string {
  const text = () => plainText(value)
  switch (format) {
    case 'text':
      return text()
    case 'json':
      return written(value)
    case 'html':
      return text().replace(/[<>&'"]/g, (mark) => entities[mark] as string)
    case 'uri':
      return encodeURIComponent(text().replace(/\p{Surrogate}/gu, '\ufffd')).replace(
        /[!'()*]/g,
        (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`,
      )
    case 'sh':
      return (isArray(value) ? value : [value]).map((one) => shellQuoted(one)).join(' ')
    case 'csv':
      return row(value, 'csv', ',', (one) => `"${one.replaceAll('"', '""')}"`)
    case 'tsv':
      return row(value, 'tsv', '\t', (one) =>
        one.replace(/[\\\t\n\r]/g, (mark) => tabEscapes[mark] as string),
      )
    case 'base64':
      return encodeBase64(bytesOf(text()))
    case 'base64d':
      return decoded(text(), value)
    case 'base32':
      return base32(text())
    default:
      throw new JqError(`${format} is not a valid format`)
  }
}

const entities: { readonly [mark: string]: string } = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&apos;',
  '"': '&quot;',
}
const tabEscapes: { readonly [mark: string]: string } = {
  '\\': '\\\\',
  '\t': '\\t',
  '\n': '\\n',
  '\r': '\\r',
}

/** jq's `tostring`: a string stays as it is, and any other value becomes JSON. */
export const plainText = (value: Json) => (typeof value === 'string' ? value : written(value))

function shellQuoted(value: Json): string {
  if (isArray(value) || isObject(value)) {
    throw new JqError(`${shown(value)} can not be escaped for shell`)
  }
  return typeof value === 'string' ? `'${value.replaceAll("'", "'\\''")}'` : written(value)
}

function row(value: Json, format: string, joint: string, quote: (text: string) => string): string {
  if (!isArray(value))
    throw new JqError(`${shown(value)} cannot be ${format}-formatted, only array`)
  const cells = value.map((one) => {
    if (one === null) return ''
    if (typeof one === 'string') return quote(one)
    if (typeof one === 'number') return numberText(one)
    if (typeof one === 'boolean') return String(one)
    throw new JqError(`${shown(one)} is not valid in a csv row`)
  })
  return cells.join(joint)
}

function decoded(text: string, value: Json): string {
  const digits = text.replace(/=+$/, '')
  if (/[^A-Za-z0-9+/]/.test(digits) || digits.length % 4 === 1) {
    throw new JqError(`${shown(value)} is not valid base64 data`)
  }
  return textOf(decodeBase64(digits))
}

function base32(text: string): string {
  const digits = encodeBase32(bytesOf(text))
  return digits.padEnd(Math.ceil(digits.length / 8) * 8, '=')
}
