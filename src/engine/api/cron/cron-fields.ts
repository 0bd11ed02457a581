import { goQuote } from '../../std/go-text'

interface Bounds {
  readonly low: number
  readonly high: number
  readonly names?: readonly string[]
}

const MINUTES: Bounds = { low: 0, high: 59 }
const HOURS: Bounds = { low: 0, high: 23 }
const DAYS: Bounds = { low: 1, high: 31 }
const MONTHS: Bounds = {
  low: 1,
  high: 12,
  names: 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' '),
}
const WEEKDAYS: Bounds = { low: 0, high: 6, names: 'sun mon tue wed thu fri sat'.split(' ') }

/** The values that one field of a cron expression matches. */
export interface CronField {
  readonly values: ReadonlySet<number>
  /**
   * True for `*` or `?`, with no step or a step of 1. If one of the two day fields is a star, only
   * the other one restricts the day.
   */
  readonly isStar: boolean
}

export interface CronFields {
  readonly minutes: CronField
  readonly hours: CronField
  readonly days: CronField
  readonly months: CronField
  readonly weekdays: CronField
}

/**
 * Parses the five fields of a cron expression. On failure, returns the error message of
 * robfig/cron, the library that Kubernetes uses.
 */
export function parseCronFields(text: string): CronFields | string {
  const parts = text.split(/\s+/).filter(Boolean)
  if (parts.length !== 5) {
    return `expected exactly 5 fields, found ${parts.length}: [${parts.join(' ')}]`
  }
  const fields: CronField[] = []
  for (const [i, bounds] of [MINUTES, HOURS, DAYS, MONTHS, WEEKDAYS].entries()) {
    const field = parseField(parts[i] as string, bounds)
    if (typeof field === 'string') return field
    fields.push(field)
  }
  const [minutes, hours, days, months, weekdays] = fields as [
    CronField,
    CronField,
    CronField,
    CronField,
    CronField,
  ]
  return { minutes, hours, days, months, weekdays }
}

function parseField(text: string, bounds: Bounds): CronField | string {
  const values = new Set<number>()
  let isStar = false
  for (const part of text.split(',').filter(Boolean)) {
    const range = parseRange(part, bounds)
    if (typeof range === 'string') return range
    for (let value = range.start; value <= range.end; value += range.step) values.add(value)
    isStar ||= range.isStar
  }
  return { values, isStar }
}

interface Range {
  readonly start: number
  readonly end: number
  readonly step: number
  readonly isStar: boolean
}

function parseRange(text: string, bounds: Bounds): Range | string {
  const [range = '', stepText, ...more] = text.split('/')
  const [low = '', high, ...rest] = range.split('-')
  const isAll = low === '*' || low === '?'
  let [start, end] = [bounds.low, bounds.high]
  if (!isAll) {
    const first = parseNumber(low, bounds)
    if (typeof first === 'string') return first
    const last = high === undefined ? first : parseNumber(high, bounds)
    if (typeof last === 'string') return last
    if (rest.length > 0) return `too many hyphens: ${text}`
    start = first
    end = high === undefined && stepText !== undefined ? bounds.high : last
  }
  if (more.length > 0) return `too many slashes: ${text}`
  const step = stepText === undefined ? 1 : parseNumber(stepText)
  if (typeof step === 'string') return step
  if (start < bounds.low) {
    return `beginning of range (${start}) below minimum (${bounds.low}): ${text}`
  }
  if (end > bounds.high) return `end of range (${end}) above maximum (${bounds.high}): ${text}`
  if (start > end) return `beginning of range (${start}) beyond end of range (${end}): ${text}`
  if (step === 0) return `step of range should be a positive number: ${text}`
  return { start, end, step, isStar: isAll && step === 1 }
}

function parseNumber(text: string, bounds?: Bounds): number | string {
  const named = bounds?.names?.indexOf(text.toLowerCase()) ?? -1
  if (bounds && named >= 0) return named + bounds.low
  if (/^\+?\d+$/.test(text)) return Number(text)
  if (/^-\d+$/.test(text)) return `negative number (${Number(text)}) not allowed: ${text}`
  return `failed to parse int from ${text}: strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`
}
