// Timestamps and durations, both in nanoseconds: cel-go's `types.Timestamp` and `types.Duration`.
import { parseGoDuration } from '../../../std/go-duration'
import { timeZone } from '../../cron/time-zones'
import { dateOf, daysOf, formatTime, parseTime, weekdayOf } from '../../machinery/time'
import { Boxed, fail } from '../values'
import { cannotConvert } from './conversions'
import { checkInt } from './operators'
import { define, type Overload } from './overload'

const SECOND = 1_000_000_000n
const SECONDS_PER_DAY = 86_400
/** The first and last second of the years 1 to 9999. */
const secondsMin = -62_135_596_800
const secondsMax = 253_402_300_799

export const boxDuration = (nanos: bigint): Boxed<bigint> => new Boxed('duration', checkInt(nanos))

export function boxTimestamp(nanos: bigint): Boxed<bigint> {
  const seconds = secondsOf(nanos)
  if (seconds < secondsMin || seconds > secondsMax) return fail('timestamp overflow')
  return new Boxed('timestamp', nanos)
}

const fractionOf = (nanos: bigint): bigint => ((nanos % SECOND) + SECOND) % SECOND
const secondsOf = (nanos: bigint): number => Number((nanos - fractionOf(nanos)) / SECOND)

/** Parses a Go duration. Undefined if the string is not one. */
export function parseDuration(text: string): Boxed<bigint> | undefined {
  const micros = parseGoDuration(text)
  if (typeof micros === 'string' || !(Math.abs(micros * 1000) < 2 ** 63)) return undefined
  const whole = Math.trunc(micros)
  return boxDuration(BigInt(whole) * 1000n + BigInt(Math.round((micros - whole) * 1000)))
}

/** Parses an RFC 3339 time. Undefined if the string is not one. */
export function parseTimestamp(text: string): Boxed<bigint> | undefined {
  const [, head = '', fraction = '', zone = ''] = /^(.{19})(?:[.,](\d+))?(\D.*)$/.exec(text) ?? []
  const micros = parseTime(head + zone)
  if (micros === undefined) return undefined
  const seconds = BigInt(Math.round(micros / 1e6))
  return boxTimestamp(seconds * SECOND + BigInt(fraction.slice(0, 9).padEnd(9, '0')))
}

export function formatTimestamp(nanos: bigint): string {
  const fraction = `.${String(fractionOf(nanos)).padStart(9, '0')}`.replace(/\.?0*$/, '')
  return `${formatTime(secondsOf(nanos) * 1e6).slice(0, -1)}${fraction}Z`
}

export const formatDuration = (nanos: bigint): string =>
  `${(Number(nanos) / 1e9).toFixed(9).replace(/\.?0+$/, '')}s`

/** The accessors of a timestamp, as functions of its local time in seconds since 1970. */
const TIMESTAMP_FIELDS: { readonly [name: string]: (days: number, second: number) => number } = {
  getFullYear: (days) => dateOf(days).year,
  getMonth: (days) => dateOf(days).month - 1,
  getDayOfYear: (days) => days - daysOf(dateOf(days).year, 1, 1),
  getDayOfMonth: (days) => dateOf(days).day - 1,
  getDate: (days) => dateOf(days).day,
  getDayOfWeek: (days) => weekdayOf(days),
  getHours: (_, second) => Math.floor(second / 3600),
  getMinutes: (_, second) => Math.floor(second / 60) % 60,
  getSeconds: (_, second) => Math.floor(second % 60),
  getMilliseconds: (_, second) => Math.round((second % 1) * 1000),
}

const DURATION_UNITS = {
  getHours: 3600n * SECOND,
  getMinutes: 60n * SECOND,
  getSeconds: SECOND,
  getMilliseconds: SECOND / 1000n,
}

function timestampField(name: string, nanos: bigint, zone: string): bigint {
  const local = secondsOf(nanos) + zoneOffset(zone, secondsOf(nanos))
  const days = Math.floor(local / SECONDS_PER_DAY)
  const millis = Number(fractionOf(nanos) / 1_000_000n)
  return BigInt(TIMESTAMP_FIELDS[name]!(days, local - days * SECONDS_PER_DAY + millis / 1000))
}

function zoneOffset(zone: string, seconds: number): number {
  const [, sign, hours, minutes] = /^([+-]?)(\d\d?):(\d\d?)$/.exec(zone) ?? []
  if (hours) return (sign === '-' ? -60 : 60) * (Number(hours) * 60 + Number(minutes))
  return timeZone(zone)?.offsetAt(seconds).offset ?? fail(`unknown time zone ${zone}`)
}

export const times = (): readonly Overload[] => [
  define('duration(string) duration', ([text], meter) => {
    meter.chargeSteps(text.length)
    return parseDuration(text) ?? cannotConvert('string', 'duration')
  }),
  define('timestamp(string) timestamp', ([text], meter) => {
    meter.chargeSteps(text.length)
    return parseTimestamp(text) ?? cannotConvert('string', 'timestamp')
  }),
  define('timestamp(int) timestamp', ([seconds]) => boxTimestamp(seconds * SECOND)),
  define('int(timestamp) int', ([{ value }]) => BigInt(secondsOf(value))),
  define('int(duration) int', ([{ value }]) => value),
  define('string(timestamp) string', ([{ value }]) => formatTimestamp(value)),
  define('string(duration) string', ([{ value }]) => formatDuration(value)),
  define('_+_(duration, duration) duration', ([a, b]) => boxDuration(a.value + b.value)),
  define('_+_(duration, timestamp) timestamp', ([a, b]) => boxTimestamp(a.value + b.value)),
  define('_+_(timestamp, duration) timestamp', ([a, b]) => boxTimestamp(a.value + b.value)),
  define('_-_(duration, duration) duration', ([a, b]) => boxDuration(a.value - b.value)),
  define('_-_(timestamp, duration) timestamp', ([a, b]) => boxTimestamp(a.value - b.value)),
  define('_-_(timestamp, timestamp) duration', ([a, b]) => boxDuration(a.value - b.value)),
  ...Object.keys(TIMESTAMP_FIELDS).flatMap((name) => [
    define(`(timestamp) ${name as '_'}() int`, ([{ value }]) => timestampField(name, value, 'UTC')),
    define(`(timestamp) ${name as '_'}(string) int`, ([{ value }, zone]) =>
      timestampField(name, value, zone),
    ),
  ]),
  ...Object.entries(DURATION_UNITS).map(([name, unit]) =>
    define(`(duration) ${name as '_'}() int`, ([{ value }]) => value / unit),
  ),
]
