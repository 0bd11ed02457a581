// The clock's Run to commands, which advance virtual time as fast as possible up to a target.

import { clockText } from '../base/time'
import { capitalize } from '../base/words'
import { fastForward, stopClock, stoppedText } from '../commands/clock'
import { timersOf } from '../kinds/cluster/timers'
import { timerEventText } from '../kinds/objects/object-timer'
import type { Session } from '../session/owners/session'
import { hiddenReason, spoilersOf } from '../session/teaching/spoilers'
import { notify } from '../session/view/ui-state'
import { describeEvent } from './step'

const SETTLE_MINUTES = 10

/** Cancels the active fast-forward. Virtual time stays at the point that it has reached. */
export function cancelFastForward({ engine }: Session): void {
  engine.lab.cancel()
}

/** Fast-forwards until the cluster is idle, for at most ten virtual minutes. */
export async function settle(session: Session): Promise<void> {
  const { page } = session
  const command = { type: 'settle', within: `${SETTLE_MINUTES}m` } as const
  const result = await fastForward(session, command, { label: 'Until idle' })
  if (!result) return
  if (result.ok) notify(page, `Idle at ${clockText(result.time, 1)}.`)
  else if (result.error === 'cancelled') notify(page, stoppedText(result.time))
  else {
    const stillBusy = `Still busy after ${SETTLE_MINUTES} min.`
    notify(page, `${stillBusy} See Events for details.`, 'bad')
  }
}

/**
 * Fast-forwards until the earliest pending timer expires, and shows a notice that names the timer.
 */
export async function toNextTimer(session: Session): Promise<void> {
  const { page } = session
  const timer = timersOf(session).get()[0]
  if (!timer) {
    notify(page, hiddenReason(spoilersOf(page)) ?? 'No timers pending.')
    return
  }
  const to = Math.ceil(timer.latestMicros)
  const result = await fastForward(
    session,
    { type: 'advanceTo', time: to },
    { label: timer.description, to },
  )
  if (!result) return
  if (!result.ok && result.error !== 'cancelled') notify(page, result.error, 'bad')
  else if (!result.ok) notify(page, stoppedText(result.time))
  else {
    notify(page, `Timer ended at ${clockText(timer.endMicros, 0)}: ${timerEventText(timer)}.`)
  }
}

/** Pauses the clock, then advances by one simulation event or to the next API write. */
export async function step(session: Session, to: 'event' | 'objectWrite'): Promise<void> {
  await stopClock(session)
  const label = to === 'event' ? 'Next event' : 'Next API write'
  const result = await fastForward(session, { type: 'step', to }, { label })
  if (!result) return
  if (!result.ok) {
    const text =
      result.error === 'cancelled' ? stoppedText(result.time) : `${capitalize(result.error)}.`
    notify(session.page, text, result.error === 'cancelled' ? 'plain' : 'bad')
    return
  }
  const text = result.summary ?? (await describeEvent(session))
  notify(session.page, `${clockText(result.time, 3)} ${text}`)
}
