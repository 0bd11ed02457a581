import { timeZones } from '../generated/time-zones'
import { dateOf, daysOf, weekdayOf } from '../machinery/time'
import { allTime, type TimeZone, UTC } from './time-zone'

const DAY = 86_400
const HALF_HOUR = 1800

/** The lines of the time zone table by zone name. Undefined until the first lookup. */
let lines: ReadonlyMap<string, string> | undefined
const utcNames = ['', 'UTC', 'Local']

/**
 * Finds a zone by its exact name, like Go's `time.LoadLocation`. Undefined if there is no such
 * zone.
 */
export function timeZone(name: string): TimeZone | undefined {
  if (utcNames.includes(name)) return UTC
  lines ??= new Map(
    timeZones
      .trim()
      .split('\n')
      .flatMap((line) => (line.split('|')[2] ?? '').split(' ').map((zone) => [zone, line])),
  )
  const line = lines.get(name)
  if (line === undefined) return undefined
  const [rule = '', transitions = ''] = line.split('|')
  const byRule = parseRule(rule)
  return { name, offsetAt: transitions ? parseTransitions(transitions, byRule) : byRule }
}

type OffsetAt = TimeZone['offsetAt']

/**
 * Parses a time zone's explicit list of UTC offset changes. After the last change, the zone's
 * recurring `rule` applies.
 */
function parseTransitions(text: string, rule: OffsetAt): OffsetAt {
  const [pair = '', steps = ''] = text.split(' ')
  const offsets = pair.split(',').map((minutes) => Number(minutes) * 60)
  let at = 0
  const transitions = steps.split('+').map((step) => {
    at += Number.parseInt(step, 36) * HALF_HOUR
    return at
  })
  const last = transitions.at(-1) ?? 0
  return (time) => {
    if (time >= last) {
      const period = rule(time)
      return { ...period, start: Math.max(period.start, last) }
    }
    const next = transitions.findIndex((change) => change > time)
    return {
      offset: offsets[next % 2] as number,
      start: transitions[next - 1] ?? Number.NEGATIVE_INFINITY,
      end: transitions[next] as number,
    }
  }
}

const clock = '([+-]?\\d+)(?::(\\d+))?'
const name = '(?:<[^>]+>|[A-Za-z]+)'
const rulePattern = new RegExp(`^${name}${clock}(?:${name}(?:${clock})?,(.+),(.+))?$`)

/** Parses a POSIX TZ rule, such as `CET-1CEST,M3.5.0,M10.5.0/3`. */
function parseRule(text: string): OffsetAt {
  const [, hours, minutes, daylightHours, daylightMinutes, start, end] =
    rulePattern.exec(text) ?? []
  const standard = -secondsOf(hours, minutes)
  if (start === undefined || end === undefined) return () => ({ ...allTime, offset: standard })
  const daylight =
    daylightHours === undefined ? standard + 3600 : -secondsOf(daylightHours, daylightMinutes)
  const startOf = parseTransitionRule(start)
  const endOf = parseTransitionRule(end)
  return (time) => {
    const { year } = dateOf(Math.floor(time / DAY))
    const transitions = [year - 1, year, year + 1].flatMap((y) => [
      { at: startOf(y) - standard, offset: daylight },
      { at: endOf(y) - daylight, offset: standard },
    ])
    transitions.sort((a, b) => a.at - b.at)
    const next = transitions.findIndex(({ at }) => at > time)
    const [from, to] = [transitions[next - 1], transitions[next]]
    return { offset: from?.offset ?? standard, start: from?.at ?? time, end: to?.at ?? time }
  }
}

function secondsOf(hours = '0', minutes = '0'): number {
  const sign = hours.startsWith('-') ? -1 : 1
  return sign * (Math.abs(Number(hours)) * 3600 + Number(minutes) * 60)
}

/**
 * Parses a transition such as `M10.5.0/3` (the last Sunday of October at 03:00). The result maps a
 * year to that local time, in seconds since 1970.
 */
function parseTransitionRule(text: string): (year: number) => number {
  const [date = '', time = '2'] = text.split('/')
  const [month = 1, week = 1, weekday = 0] = date.slice(1).split('.').map(Number)
  const [hours, minutes] = time.split(':')
  return (year) => {
    const first = daysOf(year, month, 1)
    const after = month === 12 ? daysOf(year + 1, 1, 1) : daysOf(year, month + 1, 1)
    let day = first + ((weekday - weekdayOf(first) + 7) % 7) + (week - 1) * 7
    if (day >= after) day -= 7
    return day * DAY + secondsOf(hours, minutes)
  }
}
