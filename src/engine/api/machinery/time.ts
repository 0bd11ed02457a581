// Parses and formats timestamps and durations as Kubernetes does, without the host's `Date`.

import { goQuote } from '../../std/go-text'
import { memoize } from '../../std/memoize'

const DAYS_PER_ERA = 146_097
const SECONDS_PER_DAY = 86_400

export const monthNames = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')

/**
 * Converts a date in the proleptic Gregorian calendar to days since 1970-01-01. `month` counts from
 * 1.
 */
export function daysOf(year: number, month: number, day: number): number {
  const y = month <= 2 ? year - 1 : year
  const era = Math.floor(y / 400)
  const yearOfEra = y - era * 400
  const dayOfYear = Math.floor((153 * (month + (month > 2 ? -3 : 9)) + 2) / 5) + day - 1
  const dayOfEra =
    yearOfEra * 365 + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100) + dayOfYear
  return era * DAYS_PER_ERA + dayOfEra - 719_468
}

/** Converts days since 1970-01-01 to a date: the inverse of `daysOf`. */
export function dateOf(days: number): { year: number; month: number; day: number } {
  const shifted = days + 719_468
  const era = Math.floor(shifted / DAYS_PER_ERA)
  const dayOfEra = shifted - era * DAYS_PER_ERA
  const yearOfEra = Math.floor(
    (dayOfEra -
      Math.floor(dayOfEra / 1460) +
      Math.floor(dayOfEra / 36_524) -
      Math.floor(dayOfEra / 146_096)) /
      365,
  )
  const dayOfYear =
    dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100))
  const shiftedMonth = Math.floor((5 * dayOfYear + 2) / 153)
  const day = dayOfYear - Math.floor((153 * shiftedMonth + 2) / 5) + 1
  const month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9
  return { year: yearOfEra + era * 400 + (month <= 2 ? 1 : 0), month, day }
}

/** The weekday of a day count since 1970-01-01; 0 is Sunday. */
export function weekdayOf(days: number): number {
  return (((days + 4) % 7) + 7) % 7
}

function pad(value: number, width: number): string {
  return String(value).padStart(width, '0')
}

/**
 * Formats a time as RFC 3339, in whole seconds. `join` makes a flat string: V8 would keep the parts of
 * a concatenation in memory, and objects hold many timestamps.
 */
const dateTime = memoize((epochSeconds: number): string => {
  const days = Math.floor(epochSeconds / SECONDS_PER_DAY)
  const rest = epochSeconds - days * SECONDS_PER_DAY
  const { year, month, day } = dateOf(days)
  const clock = `${pad(Math.floor(rest / 3600), 2)}:${pad(Math.floor(rest / 60) % 60, 2)}:${pad(rest % 60, 2)}`
  return [pad(year, 4), pad(month, 2), `${pad(day, 2)}T${clock}Z`].join('-')
})

/**
 * Formats a time as RFC 3339 in a zone that is `offset` seconds ahead of UTC:
 * `2026-11-20T09:52:13+01:00`.
 */
export function formatZonedTime(epochMicros: number, offset: number): string {
  if (offset === 0) return formatTime(epochMicros)
  const minutes = Math.floor(Math.abs(offset) / 60)
  const offsetText = `${pad(Math.floor(minutes / 60), 2)}:${pad(minutes % 60, 2)}`
  const local = dateTime(Math.floor(epochMicros / 1_000_000) + offset).slice(0, -1)
  return `${local}${offset < 0 ? '-' : '+'}${offsetText}`
}

/**
 * Formats a `metav1.Time`: `2026-11-20T08:52:13Z`. Fractions of a second are truncated, as in
 * Kubernetes.
 */
export function formatTime(epochMicros: number): string {
  return dateTime(Math.floor(epochMicros / 1_000_000))
}

/** Formats a `metav1.MicroTime`: `2026-11-20T08:52:13.000250Z`. */
export function formatMicroTime(epochMicros: number): string {
  const seconds = Math.floor(epochMicros / 1_000_000)
  return `${dateTime(seconds).slice(0, -1)}.${pad(epochMicros - seconds * 1_000_000, 6)}Z`
}

const fractionDigits = 6

/**
 * Parses an RFC 3339 time into microseconds since 1970, truncating finer fractions. Undefined if the
 * string is invalid. Uses no regular expression, which would allocate nine strings on every write.
 */
export function parseTime(text: string): number | undefined {
  const separators = text[4] === '-' && text[7] === '-' && text[10] === 'T'
  if (!separators || text[13] !== ':' || text[16] !== ':') return undefined
  const year = digitsAt(text, 0, 4)
  const month = digitsAt(text, 5, 2)
  const day = digitsAt(text, 8, 2)
  const hour = digitsAt(text, 11, 2)
  const minute = digitsAt(text, 14, 2)
  const second = digitsAt(text, 17, 2)
  // These range checks also reject NaN, because every comparison with it is false.
  if (!(year >= 0 && month >= 1 && month <= 12 && day >= 1)) return undefined
  if (!(day <= daysInMonth(year, month) && hour <= 23)) return undefined
  if (!(minute <= 59 && second <= 59)) return undefined
  let end = 19
  let micros = 0
  if (text[end] === '.' || text[end] === ',') {
    const from = end + 1
    for (end = from; isDigit(text.charCodeAt(end)); end++) {
      if (end - from < fractionDigits) micros = micros * 10 + text.charCodeAt(end) - 48
    }
    if (end === from) return undefined
    for (let digits = end - from; digits < fractionDigits; digits++) micros *= 10
  }
  const offset = zoneOffset(text, end)
  const seconds =
    daysOf(year, month, day) * SECONDS_PER_DAY + hour * 3600 + minute * 60 + second - offset
  return Number.isNaN(seconds) ? undefined : seconds * 1_000_000 + micros
}

const isDigit = (code: number): boolean => code >= 48 && code <= 57

/** Parses a fixed number of decimal digits. NaN if any of the characters is not a digit. */
function digitsAt(text: string, from: number, count: number): number {
  let value = 0
  for (let index = from; index < from + count; index++) {
    const code = text.charCodeAt(index)
    if (!isDigit(code)) return Number.NaN
    value = value * 10 + code - 48
  }
  return value
}

/**
 * Parses the `Z` or `+01:00` that ends a timestamp into seconds ahead of UTC. NaN if it is invalid.
 */
function zoneOffset(text: string, from: number): number {
  if (text[from] === 'Z' && text.length === from + 1) return 0
  const isAhead = text[from] === '+'
  if (!(isAhead || text[from] === '-') || text[from + 3] !== ':') return Number.NaN
  if (text.length !== from + 6) return Number.NaN
  const seconds = digitsAt(text, from + 1, 2) * 3600 + digitsAt(text, from + 4, 2) * 60
  return isAhead ? seconds : -seconds
}

function daysInMonth(year: number, month: number): number {
  if (month === 2) return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0) ? 29 : 28
  return month === 4 || month === 6 || month === 9 || month === 11 ? 30 : 31
}

const LAYOUT: readonly (readonly [pattern: RegExp, layout: string])[] = [
  [/^\d{4}/, '2006'],
  [/^-/, '-'],
  [/^\d\d/, '01'],
  [/^-/, '-'],
  [/^\d\d/, '02'],
  [/^T/, 'T'],
  [/^\d\d/, '15'],
  [/^:/, ':'],
  [/^\d\d/, '04'],
  [/^:/, ':'],
  [/^\d\d(?:[.,]\d+)?/, '05'],
  [/^(?:Z|[+-]\d\d:\d\d)/, 'Z07:00'],
]

/** The error message of Go's `time.Parse` for a string that `parseTime` rejected. */
export function timeError(text: string, layout: string): string {
  const head = `parsing time ${goQuote(text)}`
  let rest = text
  for (const [pattern, part] of LAYOUT) {
    const match = pattern.exec(rest)
    if (match === null)
      return `${head} as ${goQuote(layout)}: cannot parse ${goQuote(rest)} as ${goQuote(part)}`
    rest = rest.slice(match[0].length)
  }
  if (rest !== '') return `${head}: extra text: ${goQuote(rest)}`
  const month = Number(text.slice(5, 7))
  if (month < 1 || month > 12) return `${head}: month out of range`
  if (Number(text.slice(11, 13)) > 23) return `${head}: hour out of range`
  if (Number(text.slice(14, 16)) > 59) return `${head}: minute out of range`
  if (Number(text.slice(17, 19)) > 59) return `${head}: second out of range`
  return `${head}: day out of range`
}

/** The Go layouts of `metav1.Time` and `metav1.MicroTime`. */
export const TIME_LAYOUT = '2006-01-02T15:04:05Z07:00'
export const MICRO_TIME_LAYOUT = '2006-01-02T15:04:05.000000Z07:00'

/**
 * Formats a duration as in kubectl's AGE column, like apimachinery's `HumanDuration`: `45s`,
 * `3m20s`, `12m`, `3h5m`, `2d4h`, `150d`, `2y10d`. A duration of -2 s or less is `<invalid>`.
 */
export function humanDuration(micros: number): string {
  const seconds = Math.trunc(micros / 1_000_000)
  if (seconds < -1) return '<invalid>'
  if (seconds < 0) return '0s'
  if (seconds < 120) return `${seconds}s`
  const minutes = Math.floor(seconds / 60)
  if (minutes < 10) return formatTwoUnits(minutes, 'm', seconds % 60, 's')
  if (minutes < 180) return `${minutes}m`
  const hours = Math.floor(minutes / 60)
  if (hours < 8) return formatTwoUnits(hours, 'h', minutes % 60, 'm')
  if (hours < 48) return `${hours}h`
  const days = Math.floor(hours / 24)
  if (hours < 192) return formatTwoUnits(days, 'd', hours % 24, 'h')
  if (days < 730) return `${days}d`
  const years = Math.floor(days / 365)
  if (days < 365 * 8) return formatTwoUnits(years, 'y', days % 365, 'd')
  return `${years}y`
}

function formatTwoUnits(value: number, unit: string, rest: number, restUnit: string): string {
  return rest === 0 ? `${value}${unit}` : `${value}${unit}${rest}${restUnit}`
}
