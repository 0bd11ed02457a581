// The string formats that the API server validates in custom resources: kube-openapi's `strfmt`.

import { invalidBase64Offset } from '../../std/base64'
import { parseGoDuration } from '../../std/go-duration'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { isDNS1123Label, isDNS1123Subdomain } from '../machinery/names'
import { dateOf, daysOf } from '../machinery/time'
import { ipFamily } from '../networking/ip-addresses'

type Check = (text: string) => boolean

const matches =
  (pattern: RegExp): Check =>
  (text) =>
    pattern.test(text)

function isDate(text: string): boolean {
  const [, year = 0, month = 0, day = 0] = (/^(\d{4})-(\d\d)-(\d\d)$/.exec(text) ?? []).map(Number)
  return month >= 1 && month <= 12 && dateOf(daysOf(year, month, day)).day === day
}

function isDateTime(text: string): boolean {
  const [date = '', time = ''] = text.toLowerCase().split('t')
  return isDate(date) && /^([01]\d|2[0-3]):[0-5]\d:[0-5]\d(.\d+)?(z|[+-]\d\d:\d\d)$/.test(time)
}

const durationWords =
  /\d\s*(ns|us|µs|ms|s|m|h|hr|d|w|wk|(nano|micro|milli|sec|min|hour|day|week)\w*)(?![a-z])/i

const isDuration: Check = (text) =>
  typeof parseGoDuration(text) === 'number' || durationWords.test(text)

function isHostname(text: string): boolean {
  const isLabel = (label: string) =>
    label.length <= 63 && /^(?!-)[\p{L}\p{S}\d-]+(?<!-)$/u.test(label)
  const labels = text.split('.')
  const hasTopLevelDomain = labels.length === 1 || /^\p{L}{2,}$/u.test(labels.at(-1) ?? '')
  return text.length <= 255 && labels.every(isLabel) && hasTopLevelDomain
}

const withoutLeadingZeros = (address: string): string => address.replace(/\b0{1,2}(?=\d)/g, '')

function isCidr(text: string): boolean {
  const [address = '', bits = '', ...rest] = text.split('/')
  const family = ipFamily(address)
  if (!family || rest.length > 0 || !/^\d+$/.test(bits)) return false
  return Number(bits) <= (family === 4 ? 32 : 128)
}

function isMac(text: string): boolean {
  const groups = text.split(/[:.-]/)
  const width = text.includes('.') ? 4 : 2
  const isHex = groups.every((group) => group.length === width && /^[\da-f]+$/i.test(group))
  return isHex && [12, 16, 40].includes(groups.length * width)
}

const uuidOfVersion =
  (version: string, variants = /./): Check =>
  (text) => {
    const digits = text.replaceAll('-', '')
    return isUuid(text) && digits[12] === version && variants.test(digits[16] ?? '')
  }
const isUuid = matches(/^[\da-f]{8}-?[\da-f]{4}-?[\da-f]{4}-?[\da-f]{4}-?[\da-f]{12}$/i)

/** Whether the weighted sum of a number's digits is a multiple of `modulus`. `X` stands for 10. */
function hasChecksum(digits: string, modulus: number, weigh: (digit: number, i: number) => number) {
  const values = [...digits].map((digit, i) => weigh(digit === 'X' ? 10 : Number(digit), i))
  return values.reduce((sum, value) => sum + value, 0) % modulus === 0
}

function isIsbn10(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '')
  return /^\d{9}[\dX]$/.test(digits) && hasChecksum(digits, 11, (digit, i) => digit * (i + 1))
}

function isIsbn13(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '')
  return /^\d{13}$/.test(digits) && hasChecksum(digits, 10, (digit, i) => digit * (i % 2 ? 3 : 1))
}

const cardIssuers =
  /^(4\d{12}(\d{3})?|5[1-5]\d{14}|6(011|5\d\d)\d{12}|3[47]\d{13}|3(0[0-5]|[68]\d)\d{11}|(2131|1800|35\d{3})\d{11})$/

function isCreditCard(text: string): boolean {
  const digits = text.replace(/\D/g, '')
  const luhn = (digit: number, i: number) =>
    (digits.length - i) % 2 ? digit : digit * 2 - (digit > 4 ? 9 : 0)
  return cardIssuers.test(digits) && hasChecksum(digits, 10, luhn)
}

function isRgbColor(text: string): boolean {
  const [, ...channels] = /^rgb\(\s*(\d+)\s*,\s*(\d+)\s*,\s*(\d+)\s*\)$/.exec(text) ?? []
  return channels.length === 3 && channels.every((channel) => Number(channel) <= 255)
}

/** The checks by format name. A name's dashes don't count, so `date-time` is `datetime`. */
const stringFormats: ReadonlyMap<string, Check> = new Map<string, Check>([
  ['bsonobjectid', matches(/^[\da-f]{24}$/i)],
  ['uri', matches(/^(\/|[a-z][a-z\d+.-]*:(?!\/\/[^/]* ))\P{Cc}*$/iu)],
  ['email', matches(/^([^<>]*<[^\s<>@]+@[^\s<>@]+>|[^\s<>@]+@[^\s<>@]+)$/)],
  ['hostname', isHostname],
  ['ipv4', (text) => ipFamily(withoutLeadingZeros(text)) !== undefined && text.includes('.')],
  ['ipv6', (text) => ipFamily(text) !== undefined && text.includes(':')],
  ['cidr', isCidr],
  ['mac', isMac],
  ['uuid', isUuid],
  ['uuid3', uuidOfVersion('3')],
  ['uuid4', uuidOfVersion('4', /[89ab]/i)],
  ['uuid5', uuidOfVersion('5', /[89ab]/i)],
  ['isbn', (text) => isIsbn10(text) || isIsbn13(text)],
  ['isbn10', isIsbn10],
  ['isbn13', isIsbn13],
  ['creditcard', isCreditCard],
  ['ssn', matches(/^\d{3}[- ]\d\d[- ]\d{4}$/)],
  ['hexcolor', matches(/^#?([\da-f]{3}|[\da-f]{6})$/i)],
  ['rgbcolor', isRgbColor],
  ['byte', (text) => text !== '' && invalidBase64Offset(text) < 0],
  ['password', () => true],
  ['date', isDate],
  ['duration', isDuration],
  ['datetime', isDateTime],
  ['k8sshortname', (text) => isDNS1123Label(text).length === 0],
  ['k8slongname', (text) => isDNS1123Subdomain(text).length === 0],
])

const checkOf = (format: string): Check | undefined => stringFormats.get(format.replaceAll('-', ''))

/** A schema's format. Undefined if it has none, or one that the API server ignores for its type. */
export function supportedFormat({ type = 'string', format }: JSONSchemaProps): string | undefined {
  if (!format) return undefined
  if (type === 'integer') return format === 'int32' || format === 'int64' ? format : undefined
  if (type === 'number') return format === 'float' || format === 'double' ? format : undefined
  return type === 'string' && checkOf(format) ? format : undefined
}

export const hasFormat = (text: string, format: string): boolean => checkOf(format)?.(text) ?? true
