import { goQuote } from './go-text'

const unitMicros: ReadonlyMap<string, number> = new Map([
  ['ns', 0.001],
  ['us', 1],
  // Go accepts `µs` spelled with either the micro sign or the Greek letter mu.
  ['\u00b5s', 1],
  ['\u03bcs', 1],
  ['ms', 1_000],
  ['s', 1_000_000],
  ['m', 60_000_000],
  ['h', 3_600_000_000],
])

/** Go's `time.ParseDuration`. Returns microseconds, possibly fractional, or Go's error message. */
export function parseGoDuration(text: string): number | string {
  const sign = text.startsWith('-') ? -1 : 1
  let rest = text.replace(/^[-+]/, '')
  if (rest === '0') return 0
  const invalid = `time: invalid duration ${goQuote(text)}`
  if (rest === '') return invalid
  let total = 0
  while (rest !== '') {
    const [all = '', amount = '', unit = ''] = /^(\d+\.?\d*|\.\d+)([^\d.]*)/.exec(rest) ?? []
    if (amount === '') return invalid
    if (unit === '') return `time: missing unit in duration ${goQuote(text)}`
    const micros = unitMicros.get(unit)
    if (micros === undefined) {
      return `time: unknown unit ${goQuote(unit)} in duration ${goQuote(text)}`
    }
    total += Number(amount) * micros
    rest = rest.slice(all.length)
  }
  return sign * total
}

/** Formats nanoseconds like Go's `Duration.String`: `1h0m30.5s`, `432ms`. */
export function formatGoDuration(nanos: number): string {
  if (nanos === 0) return '0s'
  if (nanos < 0) return `-${formatGoDuration(-nanos)}`
  if (nanos < 1e3) return `${nanos}ns`
  if (nanos < 1e6) return `${nanos / 1e3}\u00b5s`
  if (nanos < 1e9) return `${nanos / 1e6}ms`
  const minutes = Math.floor(nanos / 60e9)
  const seconds = `${((nanos % 60e9) / 1e9).toFixed(9).replace(/\.?0+$/, '')}s`
  if (minutes === 0) return seconds
  const hours = Math.floor(minutes / 60)
  return `${hours === 0 ? '' : `${hours}h`}${minutes % 60}m${seconds}`
}
