import type { KindProgress } from '../kind'

/**
 * Formats a workload's progress as `2 of 3 ready`, or as `scaling down, 35 → 3` if more pods are
 * ready than desired.
 */
export function progressText({ done, desired, label }: KindProgress): string {
  return done > desired && label === 'ready'
    ? `scaling down, ${done} → ${desired}`
    : `${done} of ${desired} ${label}`
}
