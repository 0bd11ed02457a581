// What Auto can skip: the waits of the open action and of the diagnosis, and the components' other timers.

import type { Deadline } from '../../api/deadline'
import { type Diagnosis, entryOf, machineId } from '../../lab/diagnosis/diagnosis'
import type { ActionReport } from '../../lab/explanations/result'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { LabState } from '../../lab/state'
import { type Micros, minutes } from '../../sim/time'
import { type PendingTimer, waitMin } from './plan'
import type { PacedAction } from './user-actions'

export type Timers = Pick<LabState, 'deadlines' | 'rescales' | 'detachWaits'>
export type SkippableTimer = Pick<PendingTimer, 'type' | 'until' | 'isOpenEnded'>

/** How much of a wait without a deadline is skipped. */
const openEndedMax = minutes(10)

/**
 * Returns the waits that hold up an open action, and updates `action.waitingSince`. One without a
 * deadline counts once it has lasted for `waitMin`, because most end within moments.
 */
export function blockingWaits(
  report: ActionReport | undefined,
  action: PacedAction,
  now: Micros,
): readonly SkippableTimer[] {
  // The rest of an Apply comes from the client, which a faster clock doesn't speed up.
  const waits = report?.isOpen ? report.waits.filter(({ type }) => type !== 'apply') : []
  const openEnded = waits.filter(({ until }) => until === undefined)
  const old = action.waitingSince
  action.waitingSince = new Map(openEnded.map(({ type }) => [type, old?.get(type) ?? now]))
  return waits.flatMap(({ type, until }): SkippableTimer | [] => {
    if (until !== undefined) return { type, until }
    const since = old?.get(type) ?? now
    return now - since < waitMin ? [] : { type, until: since + openEndedMax, isOpenEnded: true }
  })
}

/** Returns the waits that have a deadline. DNS is left out, because the stage hides its pods. */
export function diagnosedWaits(diagnosis: Diagnosis | undefined): readonly SkippableTimer[] {
  return (diagnosis?.entries ?? []).flatMap(({ type, wait }) =>
    type === 'dns' || wait?.until === undefined ? [] : { type: wait.type, until: wait.until },
  )
}

/** Returns the timers that concern the user's pods and the leaders, whether or not an entry waits. */
export function componentTimers(
  { deadlines = [], rescales = [], detachWaits = [] }: Timers,
  diagnosis: Diagnosis | undefined,
  masters: readonly string[],
): readonly SkippableTimer[] {
  const isHidden = (deadline: Deadline) => {
    if (deadline.type === 'leaseExpiry') return false
    // A machine that is on its way back cancels its deadlines, which its controller can't know.
    const { wait } = entryOf(diagnosis, machineId(deadline.machine)) ?? {}
    if (wait?.type === 'boot') return true
    return deadline.type === 'podEviction'
      ? isSystemNamespace(deadline.pod.split('/')[0])
      : masters.includes(deadline.machine)
  }
  return [
    ...deadlines.filter((one) => !isHidden(one)).map(({ type, at }) => ({ type, until: at })),
    ...rescales.map(({ at }) => ({ type: 'rescale', until: at }) as const),
    ...detachWaits.map(({ until }) => ({ type: 'detach', until }) as const),
  ]
}
