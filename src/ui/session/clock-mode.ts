import type { LabState } from '../../lab/state'

export type Speed = number | 'max'

/** What the clock can be set to, slowest first. */
export const allSpeeds: readonly Speed[] = [0.01, 0.1, 1, 10, 60, 'max']

export type ClockMode = 'paused' | 'settling' | Speed

/** What the clock does now. */
export function clockModeOf(lab: LabState | undefined): ClockMode {
  if (!lab) return 1
  if (isRunning(lab)) return 'settling'
  return lab.speed === 0 ? 'paused' : lab.speed
}

/** Whether time runs to somewhere by itself, as fast as it can, and can be stopped. */
export function isRunning({ activity }: LabState): boolean {
  return activity === 'advancing' || activity === 'settling'
}
