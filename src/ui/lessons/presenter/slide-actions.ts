// Performs the moves that `slides.ts` chooses.
import { readingTime } from '../../../lessons/play/step'
import { useShell } from '../../commands/shell/shell-state'
import { useUi } from '../../session/ui-state'
import { answerQuestion, runSolution } from '../lesson-actions'
import { type OpenLesson, useLesson } from '../open-lesson'
import { nextStep, openStep, retryStep } from '../opening'
import { useScriptQueue } from '../script-queue'
import { skipWait } from './skip-wait'
import { useSlideRequests } from './slide-requests'
import { factsOf, type SlideMove } from './slides'

useLesson.subscribe(({ open }, { open: before }) => {
  if (open?.session === before?.session && open?.status.step === before?.status.step) return
  useSlideRequests.setState({}, true)
})

// A Run button outside presenter mode starts the step, too.
useScriptQueue.subscribe(({ moves }) => {
  if (moves.length > 0) useSlideRequests.setState({ hasRun: true })
})

export async function performMove(open: OpenLesson, move: SlideMove): Promise<void> {
  switch (move.type) {
    case 'show':
      // The result and the Why refer to the stage, which needs the terminal's width back.
      useShell.getState().hide()
      return useSlideRequests.setState(move.requests)
    case 'run':
      answerQuestion('skipped')
      if (!factsOf(open).canRun) return
      useSlideRequests.setState({ hasRun: true })
      // A question pauses the clock, but the bot tests a solution only after the reading time.
      await open.session.engine.lab
        .command([{ type: 'advanceTo', time: open.status.beganAt + readingTime }])
        .catch(() => [])
      return runSolution()
    case 'skipWait':
      return skipWait(open)
    case 'restartStep':
      return retryStep()
    case 'previousStep':
      return openStep(open.status.step - 1)
    case 'nextStep':
      // The next question gets the whole stage, without the previous step's commands.
      useShell.getState().hide()
      useUi.getState().select(undefined)
      return nextStep()
  }
}
