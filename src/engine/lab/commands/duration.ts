import type { Micros } from '../../sim/time'
import { parseGoDuration } from '../../std/go-duration'

/** The longest duration that a lab command accepts: 30 days of virtual time. */
export const durationMax: Micros = 30 * 24 * 3_600_000_000

/**
 * Parses a Go duration (`1h30m`, `500ms`, `0`), rounded to microseconds. Undefined if it is invalid,
 * has a sign, or is longer than `durationMax`.
 */
export function parseDuration(text: string): Micros | undefined {
  if (/^[-+]/.test(text)) return undefined
  const micros = parseGoDuration(text)
  return typeof micros === 'number' && micros <= durationMax ? Math.round(micros) : undefined
}
