export { countdownText } from '#engine/lab/explanations/caption'
export { durationText } from '#engine/lab/explanations/words'

/** One second in microseconds, the unit of virtual time. */
export const SECOND = 1_000_000

/**
 * A real cluster's times count from the Unix epoch, so they exceed these 31 years. A simulated
 * cluster's times count from its boot.
 */
const WALL_CLOCK_MICROS_MIN = 1e15

/** Formats the local time of day, prefixed with the date unless that is today's. */
function wallClockText(date: Date): string {
  const time = date.toTimeString().slice(0, 8)
  const day = date.toDateString()
  return day === new Date().toDateString() ? time : `${day.slice(4, 10)} ${time}`
}

/**
 * Formats virtual microseconds as `00:07:42.3`, prefixed with the days if there are any. `digits`
 * is the number of decimal places. A real cluster's time becomes the local time in whole seconds.
 */
export function clockText(micros: number, digits = 1): string {
  if (micros >= WALL_CLOCK_MICROS_MIN) return wallClockText(new Date(micros / 1000))
  const total = Math.max(0, Math.floor(micros / 1000))
  const days = Math.floor(total / 86_400_000)
  const twoDigits = (value: number) => String(value).padStart(2, '0')
  const hours = twoDigits(Math.floor(total / 3_600_000) % 24)
  const minutes = twoDigits(Math.floor(total / 60_000) % 60)
  const seconds = twoDigits(Math.floor(total / 1000) % 60)
  const fraction = String(total % 1000)
    .padStart(3, '0')
    .slice(0, digits)
  const text = `${hours}:${minutes}:${seconds}`
  return `${days > 0 ? `${days} d ` : ''}${text}${digits > 0 ? `.${fraction}` : ''}`
}

/**
 * Converts an API object's timestamp to virtual microseconds. Undefined if the timestamp is missing
 * or invalid.
 */
export function microsOf(timestamp: string | undefined, epochMs: number): number | undefined {
  if (!timestamp) return undefined
  const ms = Date.parse(timestamp)
  return Number.isNaN(ms) ? undefined : (ms - epochMs) * 1000
}
