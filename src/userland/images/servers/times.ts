import { formatTime, weekdayOf } from '../../../api/machinery/time'
import type { Micros } from '../../../sim/time'

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')
const days = 'Sun Mon Tue Wed Thu Fri Sat'.split(' ')
const microsPerDay = 86_400_000_000

/** `2026/01/01 00:00:00`, as nginx and Go's logger begin a line. */
export function slashTime(wall: Micros): string {
  const text = formatTime(wall)
  return `${text.slice(0, 10).replaceAll('-', '/')} ${text.slice(11, 19)}`
}

/** `2026-01-01 00:00:00`. */
export function plainTime(wall: Micros): string {
  return formatTime(wall).slice(0, 19).replace('T', ' ')
}

/** `2026-01-01T00:00:00.123Z`, with so many digits after the seconds. */
export function isoTime(wall: Micros, digits = 3): string {
  return `${formatTime(wall).slice(0, 19)}.${fraction(wall, digits)}Z`
}

export function fraction(wall: Micros, digits: number): string {
  return String(wall % 1_000_000)
    .padStart(6, '0')
    .padEnd(9, '0')
    .slice(0, digits)
}

/** `01/Jan/2026:00:00:00 +0000`, as in access logs. */
export function accessTime(wall: Micros): string {
  const text = formatTime(wall)
  return `${text.slice(8, 10)}/${monthOf(text)}/${text.slice(0, 4)}:${text.slice(11, 19)} +0000`
}

/** `Thu, 01 Jan 2026 00:00:00 GMT`, as in HTTP. */
export function httpTime(wall: Micros): string {
  const text = formatTime(wall)
  const date = `${text.slice(8, 10)} ${monthOf(text)} ${text.slice(0, 4)}`
  return `${dayOf(wall)}, ${date} ${text.slice(11, 19)} GMT`
}

/** `Thu Jan 01 00:00:00.123456 2026`, as Apache's log. */
export function apacheTime(wall: Micros): string {
  const text = formatTime(wall)
  const clock = `${text.slice(11, 19)}.${fraction(wall, 6)}`
  return `${dayOf(wall)} ${monthOf(text)} ${text.slice(8, 10)} ${clock} ${text.slice(0, 4)}`
}

/** `01 Jan 2026 00:00:00.123`, as Redis writes. */
export function dayFirstTime(wall: Micros): string {
  const text = formatTime(wall)
  const clock = `${text.slice(11, 19)}.${fraction(wall, 3)}`
  return `${text.slice(8, 10)} ${monthOf(text)} ${text.slice(0, 4)} ${clock}`
}

/** `I0101 00:00:00.123456       1 file.go:1] `, as klog begins a line. */
export function klogTime(wall: Micros): string {
  const text = formatTime(wall)
  return `${text.slice(5, 7)}${text.slice(8, 10)} ${text.slice(11, 19)}.${fraction(wall, 6)}`
}

function monthOf(text: string): string {
  return months[Number(text.slice(5, 7)) - 1] as string
}

function dayOf(wall: Micros): string {
  return days[weekdayOf(Math.floor(wall / microsPerDay))] as string
}
