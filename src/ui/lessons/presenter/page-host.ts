// Plays a presented lesson's steps in the user's own run.
import { readingTime } from '#teaching/lessons/play/step'
import { durationText } from '../../base/time'
import { shellStore } from '../../commands/shell/shell-state'
import { timeOf } from '../../session/owners/session'
import { pageStore } from '../../session/owners/stores'
import { waitFor } from '../../session/sources/wait-for'
import {
  lessonStore,
  type OpenLesson,
  phaseOf,
  updateOpenLesson,
} from '../../session/teaching/open-lesson'
import { notify, select } from '../../session/view/ui-state'
import { answerQuestion, returnToPresent, runSolution, setSpeed } from '../lesson-actions'
import { nextStep, openStep, retryStep } from '../opening'
import type { StepHost } from './slide-actions'
import { canRun } from './slides'

/** The lesson bot requires that a solution finishes its step in this time. */
const WAIT_MICROS_MAX = 600_000_000

export const skipStore = pageStore<boolean>(() => false)

export function pageHost(open: OpenLesson): StepHost {
  const { session, status } = open
  const { page } = session
  // The answer and the next question refer to the stage, which needs the terminal's width back.
  const hideTerminal = () => shellStore(page.shown).getState().hide()
  return {
    show(slide) {
      hideTerminal()
      updateOpenLesson(page, { slide })
    },
    async run() {
      answerQuestion(page, 'skipped')
      if (!canRun(open)) return
      updateOpenLesson(page, { slide: 'run' })
      // A question pauses the clock, but the bot tests a solution only after the reading time.
      await session.engine.lab
        .command([{ type: 'advanceTo', time: status.beganAt + readingTime }])
        .catch(() => [])
      await runSolution(page)
    },
    finish: async () => phaseOf(open) === 'done' || skipWait(open),
    restart: (step) => (step === status.step ? retryStep(page) : openStep(page, step)),
    nextStep() {
      hideTerminal()
      select(page, undefined)
      return nextStep(page)
    },
  }
}

/** Lets Auto skip until the step is done. False if it closes, the user changes the speed, or the wait is too long. */
async function skipWait({ session, status }: OpenLesson): Promise<boolean> {
  const { page, engine, lab } = session
  await returnToPresent(page)
  await setSpeed(session, 1)
  engine.lab.pace({ type: 'skipToGoal' })
  engine.lab.pace({ type: 'skip' })
  if (skipStore(page).getState()) return false
  skipStore(page).setState(true)
  const deadline = timeOf(session) + WAIT_MICROS_MAX
  // The page's copy of the lab state reports the new speed a moment after the command's result.
  let hasSpeed = false
  const end = await waitFor([lab, lessonStore(page)], () => {
    const { open } = lessonStore(page).getState()
    if (open?.session !== session || open.status.step !== status.step) return 'ended'
    if (phaseOf(open) === 'done') return 'done'
    if (lab.get()?.speed === 1) hasSpeed = true
    else if (hasSpeed) return 'ended'
    return timeOf(session) >= deadline ? 'timeout' : undefined
  })
  if (end === 'timeout') {
    const limit = durationText(WAIT_MICROS_MAX)
    notify(page, `The step isn't done after ${limit}. Page Up restarts it.`, 'bad')
  }
  skipStore(page).setState(false)
  return end === 'done'
}
