import { withoutMoves } from '../../../lessons/format/moves'
import { type OpenLesson, stepOf } from '../../session/teaching/open-lesson'
import { Goals } from '../goals'
import { LessonText } from '../lesson-text'
import { hidesWhy, useVerdict } from '../verdict'
import { OpenChoices, ResultChoices } from './choices'
import { Commands } from './commands'
import type { Slide } from './slides'

interface Props {
  readonly open: OpenLesson
  readonly slide: Slide
}

export function SlideContent({ open, slide }: Props) {
  const { lesson, status } = open
  const { intro, prediction, instructions, hints, why } = stepOf(open)
  const hint = hints[open.hintsShown - 1]
  const context = intro.length === 0 && status.step === 0 ? lesson.intro : intro
  const verdict = useVerdict(open)
  if ((slide === 'why' && !hidesWhy(verdict)) || slide === 'recap') {
    const text = slide === 'why' ? why : (lesson.steps[status.step - 1]?.why ?? [])
    return (
      <div className="slide-why">
        <LessonText text={text} />
      </div>
    )
  }
  if (slide === 'run') {
    return (
      <div className="slide-run">
        <Commands open={open} />
        <div className="grid content-start gap-1">
          <LessonText text={withoutMoves(instructions)} />
          <Goals open={open} isAboveEditor={false} />
        </div>
      </div>
    )
  }
  if (slide === 'task' || !prediction) {
    return (
      <>
        {!prediction && <LessonText text={context} />}
        <LessonText text={withoutMoves(instructions)} />
        <Goals open={open} isAboveEditor={false} />
        <div role="status" className="text-blue empty:hidden">
          {hint && <LessonText text={hint} />}
        </div>
      </>
    )
  }
  const Choices = slide === 'question' ? OpenChoices : ResultChoices
  return (
    <>
      {slide === 'question' && <LessonText text={context} />}
      <div className="slide-question" data-testid="slide-question">
        <LessonText text={prediction.question} />
      </div>
      <Choices open={open} choices={prediction.choices} />
    </>
  )
}
