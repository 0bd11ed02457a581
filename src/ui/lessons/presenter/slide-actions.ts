// Performs the moves that `slides.ts` chooses.
import { readingTime } from '../../../lessons/play/step'
import { shellStore } from '../../commands/shell/shell-state'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import { select } from '../../session/view/ui-state'
import { answerQuestion, runSolution } from '../lesson-actions'
import { nextStep, openStep, retryStep } from '../opening'
import { skipWait } from './skip-wait'
import { slideRequestsStore } from './slide-requests'
import { factsOf, type SlideMove } from './slides'

export async function performMove(open: OpenLesson, move: SlideMove): Promise<void> {
  const { page } = open.session
  switch (move.type) {
    case 'show':
      // The result and the Why refer to the stage, which needs the terminal's width back.
      shellStore(page.shown).getState().hide()
      return slideRequestsStore(page).setState(move.requests)
    case 'run':
      answerQuestion(page, 'skipped')
      if (!factsOf(open).canRun) return
      slideRequestsStore(page).setState({ hasRun: true })
      // A question pauses the clock, but the bot tests a solution only after the reading time.
      await open.session.engine.lab
        .command([{ type: 'advanceTo', time: open.status.beganAt + readingTime }])
        .catch(() => [])
      return runSolution(page)
    case 'skipWait':
      return skipWait(open)
    case 'restartStep':
      return retryStep(page)
    case 'previousStep':
      return openStep(page, open.status.step - 1)
    case 'nextStep':
      // The next question gets the whole stage, without the previous step's commands.
      shellStore(page.shown).getState().hide()
      select(page, undefined)
      return nextStep(page)
  }
}
