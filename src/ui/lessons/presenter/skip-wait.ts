// Lets Auto skip until the open step is done, so that a class doesn't wait for a timeout.
import { durationText } from '../../base/time'
import { timeOf } from '../../session/owners/session'
import { pageStore } from '../../session/owners/stores'
import { waitFor } from '../../session/sources/wait-for'
import { lessonStore, type OpenLesson, phaseOf } from '../../session/teaching/open-lesson'
import { notify } from '../../session/view/ui-state'
import { returnToPresent, setSpeed } from '../lesson-actions'

/** The lesson bot requires that a solution finishes its step in this time. */
const WAIT_MICROS_MAX = 600_000_000

export const skipStore = pageStore<boolean>(() => false)

/** Resolves when the step is done or closed, the user changes the speed, or the wait is too long. */
export async function skipWait({ session, status }: OpenLesson): Promise<void> {
  const { page, engine, lab } = session
  await returnToPresent(page)
  await setSpeed(session, 1)
  engine.lab.pace({ type: 'skipToGoal' })
  engine.lab.pace({ type: 'skip' })
  if (skipStore(page).getState()) return
  skipStore(page).setState(true)
  const deadline = timeOf(session) + WAIT_MICROS_MAX
  // The page's copy of the lab state reports the new speed a moment after the command's result.
  let hasSpeed = false
  const end = await waitFor([lab, lessonStore(page)], () => {
    const { open } = lessonStore(page).getState()
    if (open?.session !== session || open.status.step !== status.step) return 'ended'
    if (lab.get()?.speed === 1) hasSpeed = true
    else if (hasSpeed) return 'ended'
    if (phaseOf(open) === 'done') return 'ended'
    return timeOf(session) >= deadline ? 'timeout' : undefined
  })
  if (end === 'timeout') {
    const limit = durationText(WAIT_MICROS_MAX)
    notify(page, `The step isn't done after ${limit}. Page Up restarts it.`, 'bad')
  }
  skipStore(page).setState(false)
}
