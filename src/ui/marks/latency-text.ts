import { durationText } from '../base/time'

/** Formats an added network latency, such as `+200 ms`. */
export function latencyText(micros: number): string {
  if (micros < 1_000_000) return `+${Math.round(micros / 100) / 10} ms`
  return `+${durationText(micros)}`
}
