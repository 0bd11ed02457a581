// Sprig's `date.go`. The local time zone is UTC, as on every simulated computer.

import { timeZone } from '../../../../api/cron/time-zones'
import { type Micros, seconds } from '../../../../sim/time'
import { formatGoDuration, parseGoDuration } from '../../../../std/go-duration'
import { spend } from '../../../../std/go-template/limits'
import { type Functions, func } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import {
  type Dict,
  type GoValue,
  goType,
  Int,
  integerOf,
  withType,
} from '../../../../std/go-template/values'
import { toInt64 } from './numbers'
import { formatLayout, parseLayout } from './time-layout'

const timeType = 'time.Time'
const zoneSteps = 500
const htmlLayout = '2006-01-02'
/** Go's zero `time.Time`: January 1 of the year 1. */
const zeroTime = seconds(-62_135_596_800)

const microsOf = (value: GoValue): Micros | undefined =>
  goType(value) === timeType ? ((value as Dict).micros as Micros) : undefined

/** Returns the result of a parser, or throws its error message. */
const orFail = (result: Micros | string): Micros =>
  typeof result === 'string' ? fail(result) : result

const orDefault = (result: Micros | string, fallback = 0): Micros =>
  typeof result === 'string' ? fallback : result

export function dateFunctions(now: Micros): Functions {
  /** Reads a time or Unix seconds. Any other value, even a float, stands for the current time. */
  const timeOf = (date: GoValue): Micros =>
    microsOf(date) ?? (integerOf(date) === undefined ? now : seconds(Number(integerOf(date))))
  const format = (layout: string, date: GoValue, zone = 'UTC') => {
    spend(zoneSteps)
    return formatLayout(timeOf(date), layout, timeZone(zone)?.offsetAt(timeOf(date) / 1e6).offset)
  }
  const modifier = (check: typeof orFail) =>
    func(`string ${timeType}`, (duration, date) =>
      timeObject(timeOf(date) + check(parseGoDuration(duration))),
    )
  return {
    now: func('', () => timeObject(now)),
    date: func('string any', format),
    dateInZone: func('string any string', format),
    date_in_zone: func('string any string', format),
    htmlDate: func('any', (date) => format(htmlLayout, date)),
    htmlDateInZone: func('any string', (date, zone) => format(htmlLayout, date, zone)),
    dateModify: modifier(orDefault),
    date_modify: modifier(orDefault),
    mustDateModify: modifier(orFail),
    must_date_modify: modifier(orFail),
    toDate: func('string string', (...args) =>
      timeObject(orDefault(parseLayout(...args), zeroTime)),
    ),
    mustToDate: func('string string', (...args) => timeObject(orFail(parseLayout(...args)))),
    unixEpoch: func(timeType, (date) => String(Math.floor(timeOf(date) / 1e6))),
    ago: func('any', (date) => formatGoDuration(Math.round((now - timeOf(date)) / 1e6) * 1e9)),
    duration: func('any', (value) => {
      const isValid = typeof value === 'string' || typeof value === 'bigint'
      return formatGoDuration(isValid ? Number(toInt64(value)) * 1e9 : 0)
    }),
    durationRound: func('any', (value) => {
      if (typeof value === 'string') return roundDuration(orDefault(parseGoDuration(value)))
      return roundDuration(
        typeof value === 'bigint' ? Number(value) / 1000 : now - (microsOf(value) ?? now),
      )
    }),
  }
}

const unitSeconds = { y: 365 * 86_400, mo: 30 * 86_400, d: 86_400, h: 3600, m: 60, s: 1 }

function roundDuration(duration: Micros): string {
  const total = Math.abs(duration) / 1e6
  const [unit, length] = Object.entries(unitSeconds).find(([, length]) => total > length) ?? []
  return length ? `${Math.floor(total / length)}${unit}` : '0s'
}

function timeObject(time: Micros): GoValue {
  if (!(Math.abs(time) < 2 ** 63)) fail('time out of range')
  spend(100)
  const micros = Math.round(time)
  const field = (layout: string) => func('', () => new Int(Number(formatLayout(micros, layout))))
  const methods: Functions = {
    String: func('', () => formatLayout(micros, '2006-01-02 15:04:05.999999999 -0700 MST')),
    Format: func('string', (layout) => formatLayout(micros, layout)),
    UTC: func('', () => timeObject(micros)),
    Unix: func('', () => BigInt(Math.floor(micros / 1e6))),
    UnixMilli: func('', () => BigInt(Math.floor(micros / 1e3))),
    UnixNano: func('', () => BigInt(micros) * 1000n),
    Before: func(timeType, (other) => micros < (other.micros as Micros)),
    After: func(timeType, (other) => micros > (other.micros as Micros)),
    Year: field('2006'),
    Day: field('2'),
    Hour: field('15'),
    Minute: field('4'),
    Second: field('5'),
  }
  const marshal = () => formatLayout(micros, '2006-01-02T15:04:05.999999999Z07:00')
  return withType({ micros }, { name: timeType, kind: 'struct', methods, marshal })
}
