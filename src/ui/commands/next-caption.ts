import { alarmsOf } from '#engine/lab/diagnosis/alarms'
import type { Session } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'
import { noticeStore, notify } from '../session/view/ui-state'
import { fastForward, stopClock, stoppedText } from './clock'

/** The virtual time of the caption that the user last stepped to. */
export const steppedStore = sessionStore<{ readonly time?: number }>(() => ({}))

/** Pauses the clock, then runs it to the next caption. Shows a notice if none comes. */
export async function runToNextCaption(session: Session): Promise<void> {
  const { page } = session
  await stopClock(session)
  const command = { type: 'step', to: 'caption' } as const
  const result = await fastForward(session, command, { label: 'Next caption' })
  if (!result) return
  if (result.ok) steppedStore(session).setState({ time: result.time })
  // The new caption takes the place of an earlier notice.
  if (result.ok) noticeStore(page).setState({ notice: undefined })
  else if (result.error === 'cancelled') notify(page, stoppedText(result.time))
  else notify(page, `The clock ran on, but ${result.error}. ${adviceOf(session)}`)
}

/** Says what keeps the cluster from going on, or else what would give it work. */
function adviceOf({ lab }: Session): string {
  const { diagnosis, time = 0 } = lab.get() ?? {}
  const stuck = alarmsOf(diagnosis?.entries ?? [], time).find(
    ({ entry }) => entry.state === 'stuck',
  )
  return stuck?.text ?? 'Apply a manifest or power off a machine.'
}
