import { parseSchedule, type Schedule } from './cron-schedule'
import { timeZone } from './time-zones'

/**
 * Parses a cron schedule with an optional time zone prefix, such as `TZ=Europe/Berlin 0 8 * * *`.
 * Returns robfig/cron's error message if it is invalid.
 */
export function parseZonedSchedule(text: string): Schedule | string {
  const [, name, rest] = /^(?:CRON_)?TZ=(\S*?)(?: (.*))?$/s.exec(text) ?? []
  if (name === undefined) return parseSchedule(text)
  if (rest === undefined) {
    const end = `slice bounds out of range [:-1]`
    return `invalid schedule format: runtime error: ${end}`
  }
  const zone = timeZone(name)
  if (!zone) return `provided bad location ${name}: unknown time zone ${name}`
  return parseSchedule(rest.trim(), zone)
}
