import { ArrowRight } from 'lucide-react'
import type { MouseEventHandler } from 'react'
import { Button } from '../base/controls/button'
import { usePage } from '../session/owners/contexts'
import { hasSolution, type OpenLesson, phaseOf, stepOf } from '../session/teaching/open-lesson'
import { coursePositionOf, openNextLesson } from './courses'
import { SaveResultButton } from './homework/homework-controls'
import { answerQuestion, showHint, showSolution } from './lesson-actions'
import { showAllLessons } from './menu-entries'
import { nextStep, retryStep } from './opening'
import { hidesWhy, useVerdict } from './verdict'

interface Props {
  readonly open: OpenLesson
}

/** The buttons at the bottom of the lesson. Hint and Solution appear only in a step that has them. */
export function StepButtons({ open }: Props) {
  const page = usePage()
  const { hints } = stepOf(open)
  const phase = phaseOf(open)
  if (phase === 'question') {
    return (
      <div className="lesson-buttons justify-between">
        <Button variant="quiet" onClick={() => showAllLessons(page)}>
          All lessons
        </Button>
        <Button variant="quiet" onClick={onFirstClick(() => answerQuestion(page, 'skipped'))}>
          Skip the question
        </Button>
      </div>
    )
  }
  return (
    <div className="lesson-buttons">
      {phase === 'doing' && hints.length > 0 && (
        <Button
          variant="quiet"
          disabled={open.hintsShown >= hints.length}
          onClick={() => showHint(page)}
        >
          Hint
        </Button>
      )}
      {phase === 'doing' && hasSolution(open) && (
        <Button variant="quiet" disabled={open.isSolutionShown} onClick={() => showSolution(page)}>
          Solution
        </Button>
      )}
      <Button
        variant="quiet"
        title="Go back to the start of this step"
        onClick={() => retryStep(page)}
      >
        Retry
      </Button>
      {phase === 'done' && stepOf(open) === open.lesson.steps.at(-1) && <SaveResultButton />}
      <NextButton open={open} />
    </div>
  )
}

function NextButton({ open }: Props) {
  const isDone = phaseOf(open) === 'done'
  const isPrimary = !hidesWhy(useVerdict(open)) && isDone
  const { label, run } = nextActionOf(open)
  return (
    <Button
      className={`ml-auto ${isPrimary ? 'btn-primary' : 'btn-quiet'}`}
      title={isDone ? undefined : 'Skip this step'}
      data-testid="lesson-next"
      onClick={onFirstClick(run)}
    >
      {isDone ? label : 'Skip'} <ArrowRight size={14} aria-hidden />
    </Button>
  )
}

/** Ignores the second click of a double click, which would hit the next step's button. */
function onFirstClick(action: () => unknown): MouseEventHandler {
  return ({ detail: clickCount }) => clickCount <= 1 && action()
}

function nextActionOf({ session, source, lesson, status }: OpenLesson) {
  if (status.step < lesson.steps.length - 1)
    return { label: 'Next step', run: () => nextStep(session.page) }
  if (!coursePositionOf(source.id)?.next)
    return { label: 'All lessons', run: () => showAllLessons(session.page) }
  const label = lesson.isChallenge ? 'Next challenge' : 'Next lesson'
  return { label, run: () => openNextLesson(session.page, source.id) }
}
