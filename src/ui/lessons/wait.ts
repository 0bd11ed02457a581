import type { StepStatus } from '#engine/lab/lessons/lesson-step'
import type { LabState } from '#engine/lab/state'

/** The virtual time after the first action at which the step offers a faster clock, in microseconds. */
const SLOW_AFTER = 6_000_000

/**
 * What an unfinished step waits for: the paused clock, the five seconds for which its goals must hold,
 * or the cluster at a `slow`, `fast` or the `fastest` speed. Undefined if it waits for the user or Auto.
 */
export function waitOf(
  { speed, time, auto }: Pick<LabState, 'speed' | 'time' | 'auto'>,
  { goals, mistakes }: Pick<StepStatus, 'goals' | 'mistakes'>,
  firstActionAt: number | undefined,
): 'paused' | 'holding' | 'slow' | 'fast' | 'fastest' | undefined {
  if (speed === 0) return 'paused'
  if (goals.every(({ holds }) => holds)) return 'holding'
  if (mistakes.some(({ holds }) => holds)) return undefined
  // Auto skips this wait, or the narrator offers to.
  if (auto?.wait) return undefined
  if (firstActionAt === undefined || time < firstActionAt + SLOW_AFTER) return undefined
  if (speed === 'max' || speed >= 60) return 'fastest'
  return speed < 10 ? 'slow' : 'fast'
}
