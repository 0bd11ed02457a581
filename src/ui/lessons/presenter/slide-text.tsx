import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import './slide.css'
import type { ReactNode } from 'react'
import { withoutMoves } from '#teaching/lessons/format/moves'
import { type OpenLesson, stepOf } from '../../session/teaching/open-lesson'
import { LessonText } from '../lesson-text'
import { Unjudged } from '../unjudged'
import { hidesWhy, useVerdict } from '../verdict'
import { Choices, Outcome } from './choices'
import { canRun, showsQuestion, slideOf } from './slides'

interface Props {
  readonly open: OpenLesson
  /** Whether the slide has the projector's whole width, and so room for all votes. */
  readonly isWide?: boolean
  /** What follows the instructions, such as the goals. */
  readonly children?: ReactNode
  onPredict(choice: number): void
  onRetry(): void
}

/** The words of the slide in view. The outcome and the rule share the last one. */
export function SlideText({ open, isWide = false, children, onPredict, onRetry }: Props) {
  const { lesson, status } = open
  const { intro, prediction, instructions, goals, hints, why } = stepOf(open)
  const slide = slideOf(open)
  const verdict = useVerdict(open)
  const takesLessonIntro =
    intro.length === 0 && status.step === 0 && !hasTrait(lesson, 'introSlide')
  const context = withoutMoves(takesLessonIntro ? lesson.intro : intro)
  const question = prediction && (
    <div className="slide-question" data-testid="slide-question">
      <LessonText text={withoutMoves(prediction.question)} />
    </div>
  )
  if (slide === 'intro') return <LessonText text={withoutMoves(lesson.intro)} />
  if (slide === 'answer') {
    if (verdict && hidesWhy(verdict)) return <Unjudged verdict={verdict} onRetry={onRetry} />
    return (
      <>
        {(isWide || hasTrait(lesson, 'openPredictions')) && question}
        {prediction && <Outcome open={open} isWide={isWide} />}
        <div className="slide-why">
          <LessonText text={why.length > 0 ? why : context} />
        </div>
      </>
    )
  }
  if (showsQuestion(open) || (prediction && hasTrait(lesson, 'openPredictions'))) {
    return (
      <>
        <LessonText text={context} />
        {question}
        {slide === 'task' && <Choices open={open} isWide={isWide} onPredict={onPredict} />}
      </>
    )
  }
  // A lesson's commands take the place of its context, and where room is short, of its instructions too.
  const isReplaced = slide === 'run' && hasTrait(lesson, 'solvingByHand') && canRun(open)
  const text = [...(prediction || isReplaced ? [] : context), ...withoutMoves(instructions)]
  return (
    <>
      {(isWide || !isReplaced) && <LessonText text={text} />}
      {goals.length > 0 && children}
      {hints.length > 0 && (
        <div role="status" className="text-blue empty:hidden">
          {slide === 'task' && <LessonText text={hints[open.hintsShown - 1] ?? []} />}
        </div>
      )}
    </>
  )
}
