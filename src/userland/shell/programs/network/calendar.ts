import type { Micros } from '../../../../sim/time'

/** The weekday names, starting with Thursday because 1 January 1970 was a Thursday. */
const weekdays = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed']
const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')
const secondsPerDay = 86_400

/** A wall-clock time split into its calendar fields, in UTC. */
export interface CalendarTime {
  readonly year: number
  /** The month, from 1 for January to 12. */
  readonly month: number
  readonly day: number
  readonly weekday: string
  /** The time of day, as `HH:MM:SS`. */
  readonly time: string
}

export function toCalendarTime(wallTime: Micros): CalendarTime {
  const unixSeconds = Math.floor(wallTime / 1_000_000)
  const epochDays = Math.floor(unixSeconds / secondsPerDay)
  const secondOfDay = unixSeconds - epochDays * secondsPerDay
  let year = 1970
  let remainingDays = epochDays
  const daysInYear = (y: number) => (isLeap(y) ? 366 : 365)
  for (; remainingDays >= daysInYear(year); year++) remainingDays -= daysInYear(year)
  let month = 1
  const daysInMonth = (m: number) =>
    m === 2 ? (isLeap(year) ? 29 : 28) : [4, 6, 9, 11].includes(m) ? 30 : 31
  for (; remainingDays >= daysInMonth(month); month++) remainingDays -= daysInMonth(month)
  const parts = [
    Math.floor(secondOfDay / 3_600),
    Math.floor(secondOfDay / 60) % 60,
    secondOfDay % 60,
  ]
  const time = parts.map((part) => String(part).padStart(2, '0')).join(':')
  return { year, month, day: remainingDays + 1, weekday: weekdays[epochDays % 7] as string, time }
}

function isLeap(year: number): boolean {
  return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
}

/** Formats a time as `date` does by default: `Thu Jan  1 00:00:00 UTC 2026`. */
export function formatUnixDate(wallTime: Micros): string {
  const { year, month, day, weekday, time } = toCalendarTime(wallTime)
  return `${weekday} ${months[month - 1]} ${String(day).padStart(2)} ${time} UTC ${year}`
}

/** Formats a time as `2026-01-01 00:00:00`, in UTC. */
export function formatTimestamp(wallTime: Micros): string {
  const { year, month, day, time } = toCalendarTime(wallTime)
  return `${year}-${String(month).padStart(2, '0')}-${String(day).padStart(2, '0')} ${time}`
}

export function monthName(month: number): string {
  return months[month - 1] as string
}
