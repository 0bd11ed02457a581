import { dateOf, daysOf, weekdayOf } from '../../api/machinery/time'
import { type Micros, seconds } from '../../sim/time'

const days = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday']
const months = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
]

interface CalendarTime {
  readonly year: number
  readonly month: number
  readonly day: number
  readonly hour: number
  readonly minute: number
  readonly second: number
  readonly micro: number
  readonly weekday: number
  /** The number of days since January 1. */
  readonly yearDay: number
}

/** Splits a time into calendar fields in UTC, the time zone of every simulated computer. */
function calendarTimeOf(time: Micros): CalendarTime {
  const dayCount = Math.floor(time / seconds(86_400))
  const rest = time - dayCount * seconds(86_400)
  const second = Math.floor(rest / seconds(1))
  const { year, month, day } = dateOf(dayCount)
  return {
    year,
    month,
    day,
    hour: Math.floor(second / 3600),
    minute: Math.floor(second / 60) % 60,
    second: second % 60,
    micro: rest % seconds(1),
    weekday: weekdayOf(dayCount),
    yearDay: dayCount - daysOf(year, 1, 1),
  }
}

/**
 * Formats a time like `strftime` in the C locale, with a format such as `%Y-%m-%d`. Supports GNU's
 * flags after the percent sign, as in `%-d`.
 */
export function formatDate(time: Micros, format: string): string {
  const at = calendarTimeOf(time)
  return format.replace(
    /%([-_0^]?)(\d*)(:*[a-zA-Z%+])/g,
    (directive, flag: string, width: string, kind: string) => {
      const part = partOf(at, time, kind)
      if (part === undefined) return directive
      const [value, digits = 0, fill = '0'] = part
      if (flag === '^') return String(value).toUpperCase()
      const filling = flag === '_' ? ' ' : flag === '0' ? '0' : fill
      if (typeof value === 'string') return value.padStart(Number(width), ' ')
      return flag === '-' ? String(value) : String(value).padStart(Number(width) || digits, filling)
    },
  )
}

type Part = readonly [value: number | string, digits?: number, fill?: string]

/** The `strftime` conversions that are shorthand for a sequence of others. */
const compositeFormats: { readonly [kind: string]: string } = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  T: '%H:%M:%S',
  x: '%m/%d/%y',
  X: '%H:%M:%S',
  '+': '%a %b %e %H:%M:%S %Z %Y',
}

function partOf(at: CalendarTime, time: Micros, kind: string): Part | undefined {
  const { year, month, day, hour, minute, second, micro, weekday, yearDay } = at
  const composite = compositeFormats[kind]
  if (composite !== undefined) return [formatDate(time, composite)]
  const dayName = days[weekday] as string
  const monthName = months[month - 1] as string
  const week = isoWeek(at)
  const parts: { readonly [kind: string]: Part } = {
    '%': ['%'],
    n: ['\n'],
    t: ['\t'],
    a: [dayName.slice(0, 3)],
    A: [dayName],
    w: [weekday],
    u: [weekday || 7],
    b: [monthName.slice(0, 3)],
    h: [monthName.slice(0, 3)],
    B: [monthName],
    m: [month, 2],
    d: [day, 2],
    e: [day, 2, ' '],
    j: [yearDay + 1, 3],
    q: [Math.ceil(month / 3)],
    Y: [year, 4],
    y: [year % 100, 2],
    C: [Math.floor(year / 100), 2],
    G: [week.year, 4],
    g: [week.year % 100, 2],
    V: [week.number, 2],
    U: [Math.floor((yearDay + 7 - weekday) / 7), 2],
    W: [Math.floor((yearDay + 7 - ((weekday + 6) % 7)) / 7), 2],
    H: [hour, 2],
    k: [hour, 2, ' '],
    I: [hour % 12 || 12, 2],
    l: [hour % 12 || 12, 2, ' '],
    p: [hour < 12 ? 'AM' : 'PM'],
    P: [hour < 12 ? 'am' : 'pm'],
    M: [minute, 2],
    S: [second, 2],
    N: [micro * 1_000, 9],
    s: [Math.floor(time / seconds(1))],
    z: ['+0000'],
    ':z': ['+00:00'],
    '::z': ['+00:00:00'],
    Z: ['UTC'],
  }
  return parts[kind]
}

/** Returns the ISO 8601 week of a date. A week belongs to the year that contains its Thursday. */
function isoWeek({ year, weekday, yearDay }: CalendarTime): { year: number; number: number } {
  const thursday = yearDay - ((weekday + 6) % 7) + 3
  const length = daysOf(year + 1, 1, 1) - daysOf(year, 1, 1)
  if (thursday < 0) {
    const before = thursday + daysOf(year, 1, 1) - daysOf(year - 1, 1, 1)
    return { year: year - 1, number: Math.floor(before / 7) + 1 }
  }
  if (thursday >= length) return { year: year + 1, number: 1 }
  return { year, number: Math.floor(thursday / 7) + 1 }
}
