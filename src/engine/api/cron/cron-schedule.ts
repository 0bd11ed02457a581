import { parseGoDuration } from '../../std/go-duration'
import { dateOf, daysOf, weekdayOf } from '../machinery/time'
import { type CronFields, parseCronFields } from './cron-fields'
import { type OffsetPeriod, type TimeZone, UTC } from './time-zone'

type Micros = number

const SECOND: Micros = 1_000_000
const MINUTE = 60
const HOUR = 3600
const DAY = 86_400
/** How far ahead to search for the next time. A date such as 30 February never occurs. */
const yearsAheadMax = 5

/** A parsed cron expression: robfig/cron's `Schedule`. */
export interface Schedule {
  /**
   * The first scheduled time after `time`, in microseconds since 1970. Undefined if there is none
   * within five years.
   */
  next(time: Micros): Micros | undefined
}

export const cronDescriptors: { readonly [name: string]: string } = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
}

/**
 * Parses five cron fields, a descriptor such as `@daily`, or `@every 1h30m`. Returns an error
 * message if the schedule is invalid.
 */
export function parseSchedule(text: string, zone: TimeZone = UTC): Schedule | string {
  if (text === '') return 'empty spec string'
  if (text.startsWith('@every ')) {
    const interval = parseGoDuration(text.slice('@every '.length))
    return typeof interval === 'string'
      ? `failed to parse duration ${text}: ${interval}`
      : intervalSchedule(interval)
  }
  const expansion = Object.hasOwn(cronDescriptors, text) ? cronDescriptors[text] : undefined
  if (text.startsWith('@') && expansion === undefined) return `unrecognized descriptor: ${text}`
  const fields = parseCronFields(expansion ?? text)
  if (typeof fields === 'string') return fields
  return {
    next: (time) => {
      const due = new NextTimeSearch(fields, zone, Math.floor(time / SECOND) + 1).run()
      return due === undefined ? undefined : due * SECOND
    },
  }
}

function intervalSchedule(interval: Micros): Schedule {
  const period = Math.max(SECOND, Math.floor(interval / SECOND) * SECOND)
  return { next: (time) => Math.floor(time / SECOND) * SECOND + period }
}

/**
 * Finds the next time that matches all fields, from the month down to the minute, and restarts when
 * a field wraps around. Hours advance in UTC, so an hour that daylight saving time skips never
 * matches, and a repeated hour matches twice.
 */
class NextTimeSearch {
  readonly #fields: CronFields
  readonly #zone: TimeZone
  #time: number
  #period: OffsetPeriod
  /**
   * True once the search for the next scheduled time has moved past its starting time. The first
   * move resets the smaller time units, such as the minute, to their lowest values.
   */
  #hasAdvanced = false

  constructor(fields: CronFields, zone: TimeZone, time: number) {
    this.#fields = fields
    this.#zone = zone
    this.#time = time
    this.#period = zone.offsetAt(time)
  }

  run(): number | undefined {
    const last = this.#date().year + yearsAheadMax
    while (this.#date().year <= last) {
      if (this.#findMonth() && this.#findDay() && this.#findHour() && this.#findMinute()) {
        return this.#time
      }
    }
    return undefined
  }

  /**
   * The time being tested against the cron schedule, as local wall-clock time in seconds since
   * 1970.
   */
  #local(): number {
    const { start, end } = this.#period
    if (this.#time < start || this.#time >= end) this.#period = this.#zone.offsetAt(this.#time)
    return this.#time + this.#period.offset
  }

  #date(): { year: number; month: number; day: number } {
    return dateOf(Math.floor(this.#local() / DAY))
  }

  #hour(): number {
    return Math.floor((((this.#local() % DAY) + DAY) % DAY) / HOUR)
  }

  /**
   * Moves the cron search to a local wall-clock time. A time that daylight saving skips resolves to
   * a nearby one, as in Go's `time.Date`.
   */
  #goTo(local: number): void {
    const { offset, start, end } = this.#zone.offsetAt(local)
    const guess = local - offset
    const isInPeriod = guess >= start && guess < end
    this.#time = isInPeriod ? guess : local - this.#zone.offsetAt(guess).offset
  }

  /**
   * Advances to a matching month. Like the other `find` methods, returns false if the field wraps
   * around, and the search must restart.
   */
  #findMonth(): boolean {
    for (;;) {
      const { year, month } = this.#date()
      if (this.#fields.months.values.has(month)) return true
      const first = daysOf(year, month, 1)
      if (!this.#hasAdvanced) this.#goTo(first * DAY)
      this.#hasAdvanced = true
      const next = month === 12 ? daysOf(year + 1, 1, 1) : daysOf(year, month + 1, 1)
      this.#goTo(this.#local() + (next - first) * DAY)
      if (month === 12) return false
    }
  }

  #findDay(): boolean {
    while (!this.#dayMatches()) {
      if (!this.#hasAdvanced) this.#goTo(Math.floor(this.#local() / DAY) * DAY)
      this.#hasAdvanced = true
      this.#goTo(this.#local() + DAY)
      // If daylight saving time skips midnight, the search can miss that day, as robfig/cron does.
      const hour = this.#hour()
      if (hour !== 0) this.#time += (hour > 12 ? 24 - hour : -hour) * HOUR
      if (this.#date().day === 1) return false
    }
    return true
  }

  #dayMatches(): boolean {
    const { days, weekdays } = this.#fields
    const inMonth = days.values.has(this.#date().day)
    const inWeek = weekdays.values.has(weekdayOf(Math.floor(this.#local() / DAY)))
    return days.isStar || weekdays.isStar ? inMonth && inWeek : inMonth || inWeek
  }

  #findHour(): boolean {
    while (!this.#fields.hours.values.has(this.#hour())) {
      if (!this.#hasAdvanced) {
        this.#hasAdvanced = true
        this.#goTo(Math.floor(this.#local() / HOUR) * HOUR)
      }
      this.#time += HOUR
      if (this.#hour() === 0) return false
    }
    return true
  }

  #findMinute(): boolean {
    for (;;) {
      const inHour = ((this.#local() % HOUR) + HOUR) % HOUR
      const [minute, second] = [Math.floor(inHour / MINUTE), inHour % MINUTE]
      if (second === 0 && this.#fields.minutes.values.has(minute)) return true
      this.#hasAdvanced = true
      this.#time += MINUTE - second
      if (minute === 59) return false
    }
  }
}
