// The timestamp formats of the simulated programs' logs and HTTP headers. All are in UTC.
import { formatTime, monthNames, weekdayOf } from '../../../api/machinery/time'
import type { Micros } from '../../../sim/time'

const days = 'Sun Mon Tue Wed Thu Fri Sat'.split(' ')
const microsPerDay = 86_400_000_000

/** Formats a time as `2026/01/01 00:00:00`, as in the logs of nginx and of Go's `log` package. */
export function slashTime(wall: Micros): string {
  const text = formatTime(wall)
  return `${text.slice(0, 10).replaceAll('-', '/')} ${text.slice(11, 19)}`
}

/** Formats a time as `2026-01-01 00:00:00`. */
export function plainTime(wall: Micros): string {
  return formatTime(wall).slice(0, 19).replace('T', ' ')
}

/** Formats a time as `2026-01-01T00:00:00.123Z`, with `digits` fractional digits. */
export function isoTime(wall: Micros, digits = 3): string {
  return `${formatTime(wall).slice(0, 19)}.${fraction(wall, digits)}Z`
}

/** Returns the first `digits` digits of a time's fractional seconds. */
export function fraction(wall: Micros, digits: number): string {
  return String(wall % 1_000_000)
    .padStart(6, '0')
    .padEnd(9, '0')
    .slice(0, digits)
}

/** Formats a time as `01/Jan/2026:00:00:00 +0000`, as in access logs. */
export function accessTime(wall: Micros): string {
  const text = formatTime(wall)
  return `${text.slice(8, 10)}/${monthOf(text)}/${text.slice(0, 4)}:${text.slice(11, 19)} +0000`
}

/** Formats a time as `Thu, 01 Jan 2026 00:00:00 GMT`, as in HTTP headers. */
export function httpTime(wall: Micros): string {
  const text = formatTime(wall)
  const date = `${text.slice(8, 10)} ${monthOf(text)} ${text.slice(0, 4)}`
  return `${dayOf(wall)}, ${date} ${text.slice(11, 19)} GMT`
}

/** Formats a time as `Thu Jan 01 00:00:00.123456 2026`, as in Apache's error log. */
export function apacheTime(wall: Micros): string {
  const text = formatTime(wall)
  const clock = `${text.slice(11, 19)}.${fraction(wall, 6)}`
  return `${dayOf(wall)} ${monthOf(text)} ${text.slice(8, 10)} ${clock} ${text.slice(0, 4)}`
}

/** Formats a time as `01 Jan 2026 00:00:00.123`, as in Redis's log. */
export function dayFirstTime(wall: Micros): string {
  const text = formatTime(wall)
  const clock = `${text.slice(11, 19)}.${fraction(wall, 3)}`
  return `${text.slice(8, 10)} ${monthOf(text)} ${text.slice(0, 4)} ${clock}`
}

/** Formats a time as `0101 00:00:00.123456`, as in a klog header after the severity. */
export function klogTime(wall: Micros): string {
  const text = formatTime(wall)
  return `${text.slice(5, 7)}${text.slice(8, 10)} ${text.slice(11, 19)}.${fraction(wall, 6)}`
}

function monthOf(text: string): string {
  return monthNames[Number(text.slice(5, 7)) - 1] as string
}

function dayOf(wall: Micros): string {
  return days[weekdayOf(Math.floor(wall / microsPerDay))] as string
}
