import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'
import { fastForward, stopClock, stoppedText } from './clock'

const WAIT_MINUTES = 10

/** Pauses the clock, then runs it to the next caption. Shows a notice if there is none. */
export async function runToNextCaption(session: Session): Promise<void> {
  await stopClock(session)
  const { activityOf } = await import('../kinds/activity/activity-of')
  let hasCaption = false
  const unsubscribe = activityOf(session).subscribeNewItems(() => {
    hasCaption = true
    session.engine.lab.cancel()
  })
  const command = { type: 'advance', by: `${WAIT_MINUTES}m` } as const
  const result = await fastForward(session, command, { label: 'Next caption' })
  unsubscribe()
  if (!result || hasCaption) return
  const text = result.ok ? `Nothing happened in ${WAIT_MINUTES} min.` : stoppedText(result.time)
  useUi.getState().notify(text)
}
