// Marks the current and the former leader of a component, and the time left on its Lease.
import type { Handover, LabState } from '#engine/lab/state'
import { countdownText, SECOND } from '../../base/time'
import type { ComponentRef } from './component-catalog'
import type { ComponentStatus } from './components'
import { machinesByName } from './lookup'

export interface LeaderMark {
  readonly type: 'held' | 'expiring' | 'waiting' | 'new' | 'former'
  /** The time until an expiring Lease runs out, such as `8 s`. Undefined if no process waits for it. */
  readonly left?: string
  /** Undefined if the component's status already describes the mark. */
  readonly sentence?: string
}

const NEW_MICROS = 60 * SECOND

/** A handover is marked for a minute, and for as long as the outage that caused it lasts. */
function isCurrent({ from, to }: Handover, { time, machines, steps }: LabState): boolean {
  // A change in a lesson's setup would look like the learner's doing.
  if (to && to.at < (steps?.[0]?.beganAt ?? 0)) return false
  const former = machinesByName(machines).get(from)
  return !to || (former?.power === 'off' ? former.since : time) < to.at + NEW_MICROS
}

/** Undefined if the instance holds no Lease, and has no part in a change of leader. */
export function leaderMark(
  lab: LabState,
  { machine, component }: ComponentRef,
  { state, active, lapsed }: ComponentStatus,
): LeaderMark | undefined {
  const expiry = lab.deadlines?.find((one) => one.type === 'leaseExpiry' && one.lease === component)
  if (expiry?.machine === machine) {
    const left = Math.max(0, expiry.at - lab.time)
    const sentence = 'No other process may take the Lease before it expires.'
    return { type: 'expiring', left: left > 0 ? countdownText(left) : '0 s', sentence }
  }
  if (expiry && state !== 'down') return { type: 'waiting', sentence: 'It waits for the Lease.' }
  const { from, to } =
    lab.handovers?.find((one) => one.component === component && isCurrent(one, lab)) ?? {}
  if (to?.machine === machine) return { type: 'new', sentence: `It took over from ${from}.` }
  if (from === machine && (to || state === 'down'))
    return { type: 'former', sentence: 'It was the leader.' }
  if (!active) return undefined
  const isRenewed = lab.isInferred || (state !== 'down' && !lapsed)
  return { type: isRenewed ? 'held' : 'expiring' }
}
