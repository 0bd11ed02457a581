import type { LabState } from '#engine/lab/state'

export type ClockSpeed = number | 'max'

/** The speeds that the user can choose, slowest first. */
export const allSpeeds: readonly ClockSpeed[] = [0.01, 0.1, 1, 10, 60, 'max']

export type ClockMode = 'paused' | 'settling' | ClockSpeed

/** The clock's current mode: paused, fast-forwarding (`settling`), or its speed. */
export function clockModeOf(lab: LabState | undefined): ClockMode {
  if (!lab) return 1
  if (isFastForwarding(lab)) return 'settling'
  return lab.speed === 0 ? 'paused' : lab.speed
}

/** Whether virtual time is advancing to a target as fast as possible. The user can cancel this. */
export function isFastForwarding({ activity }: LabState): boolean {
  return activity === 'advancing' || activity === 'settling'
}
