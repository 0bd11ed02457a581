// Parses date strings: gnulib's `parse_datetime` and busybox's `parse_datestr`.
import { dateOf, daysOf, weekdayOf } from '../../api/machinery/time'
import { type Micros, seconds } from '../../sim/time'

const day = seconds(86_400)
const units: { readonly [name: string]: Micros } = {
  sec: seconds(1),
  second: seconds(1),
  min: seconds(60),
  minute: seconds(60),
  hour: seconds(3_600),
  day,
  week: 7 * day,
  fortnight: 14 * day,
}
const monthNames = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ')
const dayNames = 'sun mon tue wed thu fri sat'.split(' ')

/**
 * Parses a date as `date -d` and `touch -d` do, in UTC. Only GNU accepts phrases such as
 * `yesterday` or `2 days ago`. Undefined if the date is invalid.
 */
export function parseDate(text: string, now: Micros, isGnu: boolean): Micros | undefined {
  const since = /^\s*@(-?\d+)(?:\.\d+)?\s*$/.exec(text)
  if (since) return seconds(Number(since[1]))
  return isGnu ? parseGnuDate(text, now) : parseBusyboxDate(text, now)
}

/**
 * Parses one of the few formats that busybox accepts. Missing fields are taken from the current
 * time.
 */
function parseBusyboxDate(text: string, now: Micros): Micros | undefined {
  const clock = /^(\d\d?):(\d\d)(?::(\d\d))?$/.exec(text)
  const today = Math.floor(now / day) * day
  if (clock) return today + timeOfDay(clock)
  const full = /^(\d{4})-(\d\d?)-(\d\d?)(?: (\d\d?):(\d\d)(?::(\d\d))?)?$/.exec(text)
  if (full) {
    const date = daysOf(Number(full[1]), Number(full[2]), Number(full[3])) * day
    if (Number(full[2]) > 12 || Number(full[3]) > 31) return undefined
    return date + (full[4] === undefined ? now - today : timeOfDay([text, ...full.slice(4)]))
  }
  return parseStamp(text, now)
}

/**
 * Parses `[[CC]YY]MMDDhhmm[.ss]`, the format of `touch -t` and `date`. Undefined if it is invalid.
 */
export function parseStamp(text: string, now: Micros): Micros | undefined {
  const stamp = /^(\d\d)?(\d\d)?(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(text)
  if (!stamp) return undefined
  const [, first, second, month, date, hour, minute, after = '0'] = stamp
  const short = Number(first)
  const year = second
    ? Number(`${first}${second}`)
    : first === undefined
      ? dateOf(Math.floor(now / day)).year
      : short + (short < 69 ? 2000 : 1900)
  const at = dayOf(year, Number(month), Number(date))
  return at === undefined ? undefined : at + timeOfDay([text, hour, minute, after])
}

/** The parts of a GNU date string parsed so far. */
interface ParsedDate {
  readonly now: Micros
  date?: Micros | undefined
  clock?: Micros
  shift: Micros
  months: number
}

type Phrase = readonly [
  pattern: RegExp,
  apply: (parsed: ParsedDate, match: readonly string[]) => void,
]

const relativePattern =
  /^([+-]?\s*\d+|next|last|an?)?\s*(sec|second|min|minute|hour|day|week|fortnight|month|year)s?\b(\s+ago\b)?/

const phrases: readonly Phrase[] = [
  [
    /^(\d{4})(?:[-/]|(?=\d{4}\b))(\d\d?)[-/]?(\d\d?)(?:t(?=\d)|(?!\d))/,
    (parsed, [, year, month, date]) => {
      parsed.date = dayOf(Number(year), Number(month), Number(date)) ?? Number.NaN
    },
  ],
  [
    /^(\d\d?)\/(\d\d?)\/(\d{4})/,
    (parsed, [, month, date, year]) => {
      parsed.date = dayOf(Number(year), Number(month), Number(date)) ?? Number.NaN
    },
  ],
  [
    /^(1[0-2]|0?[1-9])(?::(\d\d)(?::(\d\d))?)?\s*([ap])m\b/,
    (parsed, [, hour, minute = '0', second, half]) => {
      parsed.clock = timeOfDay([
        '',
        `${(Number(hour) % 12) + (half === 'p' ? 12 : 0)}`,
        minute,
        second,
      ])
    },
  ],
  // A signed number after a time of day is its time zone offset, as in `10:00 +2`.
  [
    /^(2[0-3]|[01]?\d):([0-5]\d)(?::([0-5]\d)(?:[.,]\d+)?)?(?:\s*([+-])(\d\d?):?(\d\d)?(?!\d))?/,
    (parsed, match) => {
      const [, , , , sign, hours, minutes = '0'] = match
      parsed.clock = timeOfDay(match)
      if (sign) parsed.shift -= Number(`${sign}1`) * timeOfDay(['', hours, minutes])
    },
  ],
  [/^(z|utc?|gmt|now|today)\b/, () => {}],
  [
    /^(ces?t|[ecmp][sd]t)\b/,
    (parsed, [, zone = '']) => {
      const standard = zone.startsWith('ce') ? 1 : -5 - 'ecmp'.indexOf(zone.charAt(0))
      parsed.shift -= seconds(3_600 * (standard + (/^cest|dt$/.test(zone) ? 1 : 0)))
    },
  ],
  [
    /^(yesterday|tomorrow)\b/,
    (parsed, [, name]) => {
      parsed.shift += name === 'tomorrow' ? day : -day
    },
  ],
  [relativePattern, applyRelative],
  [
    /^(\d\d?)[\s-]+([a-z]{3})[a-z]*(?:[\s-]+(\d{4}))?/,
    (parsed, [, date, month, year]) => {
      parsed.date = namedDay(month, date, year, parsed.now)
    },
  ],
  [
    /^(?:next\s+)?(sun|mon|tue|wed|thu|fri|sat)[a-z]*\b/,
    (parsed, [, name = '']) => {
      const today = Math.floor(parsed.now / day)
      const ahead = (dayNames.indexOf(name) - weekdayOf(today) + 7) % 7
      parsed.date ??= (today + ahead) * day
    },
  ],
  [
    /^([a-z]{3})[a-z]*\s+(\d\d?)(?!:)(?:\s+(\d{4})\b)?/,
    (parsed, [, month, date, year]) => {
      parsed.date = namedDay(month, date, year, parsed.now)
    },
  ],
  // A year after the time of day, as `date` and `openssl` print it.
  [
    /^(\d{4})\b/,
    (parsed, [, year = '']) => {
      if (parsed.date !== undefined) parsed.date = inYear(parsed.date, Number(year))
    },
  ],
]

function applyRelative(
  parsed: ParsedDate,
  [, count = '', unit = '', ago]: readonly string[],
): void {
  const digits = /\d+/.exec(count)?.[0]
  const sign = count.startsWith('-') || count === 'last' ? -1 : 1
  const amount = (ago ? -sign : sign) * Number(digits ?? 1)
  if (unit === 'month') parsed.months += amount
  else if (unit === 'year') parsed.months += 12 * amount
  else parsed.shift += amount * (units[unit] as Micros)
}

function parseGnuDate(text: string, now: Micros): Micros | undefined {
  const parsed: ParsedDate = { now, shift: 0, months: 0 }
  let rest = text.trim().toLowerCase()
  while (rest !== '') {
    const phrase = phrases.find(([pattern]) => pattern.test(rest))
    const match = phrase?.[0].exec(rest)
    if (!match) return undefined
    phrase?.[1](parsed, match)
    rest = rest.slice(match[0].length).replace(/^[\s,]+/, '')
  }
  const { date, clock, shift, months } = parsed
  if (Number.isNaN(date)) return undefined
  const today = Math.floor(now / day) * day
  const isFixed = date !== undefined || clock !== undefined
  return addMonths(isFixed ? (date ?? today) + (clock ?? 0) : now, months) + shift
}

function inYear(date: Micros, year: number): Micros {
  const { month, day: dayOfMonth } = dateOf(date / day)
  return daysOf(year, month, dayOfMonth) * day
}

function namedDay(month = '', date = '', year: string | undefined, now: Micros): number {
  const number = monthNames.indexOf(month) + 1
  return (
    dayOf(Number(year ?? dateOf(Math.floor(now / day)).year), number, Number(date)) ?? Number.NaN
  )
}

function addMonths(time: Micros, count: number): Micros {
  if (count === 0) return time
  const today = Math.floor(time / day)
  const { year, month, day: date } = dateOf(today)
  const total = year * 12 + month - 1 + count
  const first = daysOf(Math.floor(total / 12), (((total % 12) + 12) % 12) + 1, 1)
  return time + (first + date - 1 - today) * day
}

function dayOf(year: number, month: number, date: number): Micros | undefined {
  if (month < 1 || month > 12) return undefined
  const days = daysOf(year, month, date)
  return date >= 1 && dateOf(days).month === month ? days * day : undefined
}

function timeOfDay([, hour, minute, second]: readonly (string | undefined)[]): Micros {
  return seconds(Number(hour) * 3_600 + Number(minute) * 60 + Number(second ?? 0))
}
