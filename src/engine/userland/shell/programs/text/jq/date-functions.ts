import { daysOf } from '../../../../../api/machinery/time'
import { seconds } from '../../../../../sim/time'
import { Expression } from '../../../../../std/regex/expression'
import { formatDate } from '../../../dates'
import { describeValue, isArray, JqError, type Json } from './json'

const secondsPerDay = 86_400

/**
 * Validates a Unix time in seconds and returns it. Throws if it is more than about 3,000 years from
 * 1970.
 */
function checkTimeRange(time: number): number {
  if (Math.abs(time) < 1e11) return time
  throw new JqError('error converting number of seconds since epoch to datetime')
}

/**
 * jq's `gmtime`: converts seconds since the epoch to a broken-down time, `[year, month (from 0),
 * day, hours, minutes, seconds, weekday, day of the year (from 0)]`.
 */
export function gmtime(input: Json): Json {
  if (typeof input !== 'number') throw new JqError('gmtime() requires numeric inputs')
  const part = (format: string) => {
    return Number(formatDate(seconds(Math.floor(checkTimeRange(input))), format))
  }
  const fraction = checkTimeRange(input) - Math.floor(input)
  return [
    part('%Y'),
    part('%m') - 1,
    part('%d'),
    part('%H'),
    part('%M'),
    part('%S') + fraction,
    part('%w'),
    part('%j') - 1,
  ]
}

export function mktime(input: Json): Json {
  if (!isArray(input)) throw new JqError('mktime requires array inputs')
  const parts = input.map((part) => {
    if (typeof part !== 'number') throw new JqError('mktime requires parsed datetime inputs')
    return part
  })
  if (parts.length < 6) throw new JqError('mktime requires array of 6 numbers')
  const [year = 0, month = 0, date = 1, hours = 0, minutes = 0, secs = 0] = parts
  return (
    daysOf(year, month + 1, date) * secondsPerDay + hours * 3_600 + minutes * 60 + Math.floor(secs)
  )
}

export function strftime(input: Json, format: Json): Json {
  if (typeof input !== 'number' && !isArray(input)) {
    throw new JqError('strftime/1 requires parsed datetime inputs')
  }
  if (typeof format !== 'string') throw new JqError('strftime/1 requires a string format')
  const time = typeof input === 'number' ? input : (mktime(input) as number)
  return formatDate(seconds(Math.floor(checkTimeRange(time))), format)
}

const months = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ')

/** The regular expression that each `strptime` directive matches. */
const directivePatterns: { readonly [kind: string]: string } = {
  Y: '\\d{4}',
  m: '\\d{1,2}',
  d: '\\d{1,2}',
  e: ' ?\\d{1,2}',
  H: '\\d{1,2}',
  M: '\\d{1,2}',
  S: '\\d{1,2}',
  j: '\\d{1,3}',
  y: '\\d{2}',
  b: '[A-Za-z]{3,9}',
  B: '[A-Za-z]{3,9}',
  a: '[A-Za-z]{3,9}',
  A: '[A-Za-z]{3,9}',
  Z: '[A-Za-z]+',
  z: '[-+]\\d{2}:?\\d{2}|Z',
  s: '\\d+',
}

export function strptime(input: Json, format: Json): Json {
  if (typeof input !== 'string')
    throw new JqError(`strptime/1 requires string inputs and arguments`)
  if (typeof format !== 'string')
    throw new JqError(`strptime/1 requires string inputs and arguments`)
  const expanded = format
    .replaceAll('%T', '%H:%M:%S')
    .replaceAll('%F', '%Y-%m-%d')
    .replaceAll('%D', '%m/%d/%y')
  const kinds: string[] = []
  const source = expanded.replace(/%(.)|[.*+?^${}()|[\]\\]/g, (all, kind: string | undefined) => {
    if (kind === undefined) return `\\${all}`
    if (!directivePatterns[kind]) return kind.replace(/\W/, '\\$&')
    kinds.push(kind)
    return `(${directivePatterns[kind]})`
  })
  const expression = Expression.compile(source, { kind: 're2', whole: 'line' })
  const found = expression instanceof Expression && expression.exec(input)?.groups
  if (!found) throw new JqError(`date "${input}" does not match format "${format}"`)
  const text = (kind: string) => {
    return (kinds.includes(kind) && found[kinds.indexOf(kind) + 1]) || ''
  }
  const number = (kind: string, defaultValue: number) =>
    kinds.includes(kind) ? Number(text(kind)) : defaultValue
  if (kinds.includes('s')) return gmtime(Number(text('s')))
  const year = kinds.includes('y')
    ? 2000 + number('y', 0) - (number('y', 0) > 68 ? 100 : 0)
    : number('Y', 1900)
  const name = (text('b') || text('B')).slice(0, 3).toLowerCase()
  const month = name ? months.indexOf(name) + 1 : number('m', 1)
  if (month < 1 || month > 12)
    throw new JqError(`date "${input}" does not match format "${format}"`)
  const date = kinds.includes('e') ? number('e', 1) : number('d', 1)
  const time =
    daysOf(year, month, date) * secondsPerDay +
    number('H', 0) * 3_600 +
    number('M', 0) * 60 +
    number('S', 0)
  return gmtime(time)
}

export const requireNumber = (input: Json) => {
  if (typeof input !== 'number') throw new JqError(`${describeValue(input)} number required`)
  return input
}
