import type { Progress } from './kind'

/**
 * Formats a workload's progress as `2 of 3 ready`, or as `scaling down, 35 → 3` if more pods are
 * ready than desired.
 */
export function progressText({ done, wanted, label }: Progress): string {
  return done > wanted && label === 'ready'
    ? `scaling down, ${done} → ${wanted}`
    : `${done} of ${wanted} ${label}`
}
