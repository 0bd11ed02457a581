// Speeds the clock up until the open step is done, so that a class doesn't wait for a timeout.
import { durationText } from '../../base/time'
import { timeOf } from '../../session/owners/session'
import { pageStore } from '../../session/owners/stores'
import { waitFor } from '../../session/sources/wait-for'
import { lessonStore, type OpenLesson, phaseOf } from '../../session/teaching/open-lesson'
import { notify } from '../../session/view/ui-state'
import { resumeClock, setSpeed } from '../lesson-actions'

/** The clock runs at 10× at first, so that the stage shows a short wait, and then at 60×. */
const SHORT_WAIT_MICROS = 30_000_000
/** The lesson bot requires that a solution finishes its step in this time. */
const WAIT_MICROS_MAX = 600_000_000

export const skipStore = pageStore<boolean>(() => false)

/** Resolves when the step is done or closed, the user pauses the clock, or the wait is too long. */
export async function skipWait(open: OpenLesson): Promise<void> {
  const { page } = open.session
  if (skipStore(page).getState()) return
  skipStore(page).setState(true)
  await resumeClock(page)
  const { session } = open
  const start = timeOf(session)
  let end = await runUntil(open, 10, start + SHORT_WAIT_MICROS)
  if (end === 'timeout') end = await runUntil(open, 60, start + WAIT_MICROS_MAX)
  if (end !== 'interrupted') await setSpeed(session, 1)
  if (end === 'timeout') {
    const limit = durationText(WAIT_MICROS_MAX)
    notify(page, `The step isn't done after ${limit}. Page Up restarts it.`, 'bad')
  }
  skipStore(session.page).setState(false)
}

type End = 'done' | 'timeout' | 'interrupted'

async function runUntil(
  { session, status }: OpenLesson,
  speed: number,
  time: number,
): Promise<End> {
  await setSpeed(session, speed)
  // The page's copy of the lab state reports the new speed a moment after the command's result.
  let hasSpeed = false
  const endOf = (): End | undefined => {
    const { open } = lessonStore(session.page).getState()
    if (open?.session !== session || open.status.step !== status.step) return 'interrupted'
    if (session.lab.get()?.speed === speed) hasSpeed = true
    else if (hasSpeed) return 'interrupted'
    if (phaseOf(open) === 'done') return 'done'
    return timeOf(session) >= time ? 'timeout' : undefined
  }
  return (await waitFor([session.lab, lessonStore(session.page)], endOf))!
}
