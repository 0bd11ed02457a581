import { SECOND } from '../base/time'
import { useLab } from '../session/sources/hooks'

/**
 * Returns virtual time in microseconds, rounded down to `step` so that the component re-renders
 * only once per step.
 */
export function useNow(step = SECOND): number {
  return useLab((state) => Math.floor((state?.time ?? 0) / step) * step, [step])
}

/** Returns the Unix time, in milliseconds, that corresponds to virtual time 0. */
export function useEpoch(): number {
  return useLab((state) => state?.epochMs ?? 0, [])
}
