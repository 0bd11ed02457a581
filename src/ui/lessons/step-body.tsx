import { useEffect, useRef, useState } from 'react'
import type { Move, Text } from '#teaching/lessons/format/lesson'
import { choiceLetter } from '#teaching/lessons/predictions/solution'
import { usePage } from '../session/owners/contexts'
import { type OpenLesson, phaseOf, stepOf } from '../session/teaching/open-lesson'
import { answerQuestion } from './lesson-actions'
import { InlineText, LessonText } from './lesson-text'
import { FileBlock, MoveBlock } from './move-block'
import { Revealed } from './revealed'
import { StepResult } from './step-result'

interface Props {
  readonly open: OpenLesson
}

/** The text of the open step, as far as the user has come. */
export function StepBody({ open }: Props) {
  const { hintsShown, isSolutionShown } = open
  const step = stepOf(open)
  const phase = phaseOf(open)
  const body = useTaskInView(open.status.step === 0 && phase === 'question')
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll the focused text
    <div ref={body} className="lesson-body scrolling" tabIndex={0}>
      <Introduction open={open} />
      {phase === 'question' && <Question open={open} />}
      {phase !== 'question' && (
        <>
          <Instructions open={open} />
          {step.hints.slice(0, hintsShown).map((hint, index) => (
            <Revealed
              // biome-ignore lint/suspicious/noArrayIndexKey: hints never change order
              key={index}
              label="Hint"
              className="callout tone-grey text-ink"
              testId="lesson-hint"
            >
              <h4 className="lesson-label">
                Hint {index + 1} of {step.hints.length}
              </h4>
              <RunnableText text={hint} />
            </Revealed>
          ))}
          {isSolutionShown && step.solutions[0] && (
            <Revealed label="Solution" testId="lesson-solution">
              <h4 className="lesson-label">Solution</h4>
              <RunnableText text={step.solutions[0]} />
            </Revealed>
          )}
        </>
      )}
      {phase === 'done' && <StepResult open={open} />}
    </div>
  )
}

/** The step's question or instructions without their listings, for above the editor. */
export function TaskReminder({ open }: Props) {
  const { prediction, instructions } = stepOf(open)
  const phase = phaseOf(open)
  const task = phase === 'question' && prediction ? prediction.question : instructions
  const prose = task.filter(({ type }) => type === 'paragraph' || type === 'list')
  if (phase === 'done' || prose.length === 0) return null
  return (
    <section
      className="lesson-body scrolling min-h-12 flex-auto py-1.5 text-[13px]"
      aria-label="Task"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll the focused text
      tabIndex={0}
    >
      <LessonText text={prose} />
    </section>
  )
}

/**
 * Keeps a step's task, or its result, in view whenever the panel changes its size, as when the browser
 * opens below it. A first question needs its introduction, so it stays at the top until that folds.
 */
function useTaskInView(isFirstQuestion: boolean) {
  const [opensAtTop] = useState(isFirstQuestion)
  const body = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const part = body.current
    if (!part) return undefined
    const reveal = () => {
      const parts = part.querySelectorAll('.lesson-task, .lesson-result')
      parts[parts.length - 1]?.scrollIntoView({ block: 'nearest' })
    }
    // The observer also reports the first size, and the size after another tab has covered the panel.
    const observer = new ResizeObserver(() => {
      if (!opensAtTop || part.querySelector('.lesson-introduction')) reveal()
    })
    observer.observe(part)
    return () => observer.disconnect()
  }, [opensAtTop])
  return body
}

/** The text before the question. It folds away once the question is answered, to make room. */
function Introduction({ open }: Props) {
  const { lesson, status } = open
  const step = stepOf(open)
  const lessonIntro = status.step === 0 ? lesson.intro : []
  const before = <LessonText text={lessonIntro} />
  const after = <LessonText text={step.intro} renderMove={renderFile} />
  const isFolded = step.prediction && phaseOf(open) !== 'question'
  if (isFolded && lessonIntro.length + step.intro.length > 0) {
    return (
      <details className="lesson-introduction">
        <summary>
          <h3 className="inline font-semibold" lang={lesson.language}>
            {step.title}
          </h3>
        </summary>
        <div className="lesson-section mt-2">
          {before}
          {after}
        </div>
      </details>
    )
  }
  return (
    <Revealed label={`${lesson.title}, step ${status.step + 1}`}>
      {before}
      {lesson.steps.length > 1 && (
        <h3 className="font-semibold" lang={lesson.language}>
          {step.title}
        </h3>
      )}
      {after}
    </Revealed>
  )
}

function Question({ open }: Props) {
  const page = usePage()
  const { prediction } = stepOf(open)
  if (!prediction) return null
  return (
    <fieldset className="lesson-section lesson-task" aria-labelledby="lesson-question">
      <p className="lesson-label">Predict</p>
      <div id="lesson-question" className="lesson-question">
        <LessonText text={prediction.question} renderMove={renderFile} />
      </div>
      {prediction.choices.map(({ sentence, line }, index) => (
        <button
          key={line}
          type="button"
          className="lesson-choice"
          data-testid="lesson-choice"
          onClick={() => answerQuestion(page, index)}
        >
          <b>{choiceLetter(index)}</b>{' '}
          <span>
            <InlineText inlines={sentence} />
          </span>
        </button>
      ))}
    </fieldset>
  )
}

function Instructions({ open }: Props) {
  const { prediction, instructions } = stepOf(open)
  const predicted = typeof open.answer === 'number' ? prediction?.choices[open.answer] : undefined
  const recap = prediction && phaseOf(open) === 'doing' && (
    <div className="text-[13px] text-muted">
      <LessonText text={prediction.question} />
      {predicted && (
        <p>
          You predicted:{' '}
          <span className="font-medium text-ink">
            <InlineText inlines={predicted.sentence} />
          </span>
        </p>
      )}
    </div>
  )
  const content = (
    <>
      {instructions.length > 0 && <p className="lesson-label">Do</p>}
      <RunnableText text={instructions} />
    </>
  )
  // Without a question, the instructions appear together with the introduction, which comes first.
  if (!prediction) return <div className="lesson-section lesson-task">{content}</div>
  return (
    <>
      {recap}
      <Revealed label="Instructions" className="lesson-task">
        {content}
      </Revealed>
    </>
  )
}

/** Before the instructions, a file has its button, but a script can't be run. */
function renderFile(move: Move) {
  return move.type === 'file' ? <FileBlock file={move} /> : undefined
}

function RunnableText({ text }: { readonly text: Text }) {
  return <LessonText text={text} renderMove={(move) => <MoveBlock move={move} section={text} />} />
}
