import './example.css'
import { ChevronLeft } from 'lucide-react'
import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import { findLesson } from '../../../lessons/catalog'
import { withoutMoves } from '../../../lessons/format/moves'
import { Button } from '../../base/controls/button'
import { IconButton } from '../../base/controls/icon-button'
import { stepOf } from '../../session/teaching/open-lesson'
import { LessonText } from '../lesson-text'
import { exampleBackward, exampleForward, exampleSlideOf } from '../playback/example-slides'
import type { LessonPlayback } from '../playback/lesson-playback'
import { type PlayedStep, shownOf } from '../playback/playback-state'
import { VoteAdvice } from '../presenter/choices'
import { ExampleChoices, ExampleOutcome } from './example-choices'
import { ExampleCommands, type ShownCommand, shownCommands } from './example-commands'
import { filesAt, isPoint, type Row, rowsOf } from './excerpt'
import { Excerpt } from './excerpt-view'

interface Props {
  readonly open: PlayedStep
  readonly playback: LessonPlayback
  /** What stands before the step's number: the way out. */
  readonly exit: ReactNode
  /** The label of the last button. The default leads back to the user's cluster. */
  readonly endLabel?: string
  /** Opens the editor at a row. Undefined if there is none. */
  readonly onEdit?: (row: Row) => void
  /** True if the editor or a tool has the excerpt's place. */
  readonly isBrief?: boolean
}

/** An example's one layout: a few sentences and one button, above the lines that they are about. */
export function ExamplePanel({ open, playback, exit, endLabel, onEdit, isBrief }: Props) {
  const { lesson, status } = open
  const slide = exampleSlideOf(open)
  const hasRun = slide === 'run' || slide === 'answer'
  const { lines } = shownOf(open).direction ?? {}
  const rows = useMemo(
    () => rowsOf(filesAt(lesson, { step: status.step, hasRun }), lines ?? [], hasRun),
    [lesson, status.step, hasRun, lines],
  )
  const all = shownCommands(stepOf(open))
  // A step that marks no line is about its commands.
  const isPointOf = ({ showsOutput }: ShownCommand) => showsOutput || !rows.some(isPoint)
  const commands = slide === 'answer' ? all.filter(isPointOf) : all
  const hasOutput = hasRun && all.some(isPointOf)
  const { label, move } = exampleForward(open)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    // A frame must not take the focus from the page that embeds it.
    if (self === top || document.hasFocus()) button.current?.focus({ preventScroll: true })
  }, [])
  return (
    <section
      className="example enlarged"
      aria-label="Example"
      lang={lesson.language}
      data-testid="example-panel"
      data-example={open.source.id}
      data-step={status.step + 1}
      data-slide={slide}
      data-done={status.doneAt !== undefined}
      data-stuck={open.isStuck}
    >
      <header>
        {exit}
        {lesson.steps.length > 1 && (
          <span>{`Step ${status.step + 1} of ${lesson.steps.length}`}</span>
        )}
      </header>
      <h2>{lesson.title}</h2>
      <div className="example-text" aria-live="polite" data-testid="example-text">
        <SlideText open={open} playback={playback} />
      </div>
      <div className="example-buttons">
        <IconButton
          icon={ChevronLeft}
          label="Back"
          keys="Page Up"
          disabled={!exampleBackward(open)}
          onClick={playback.back}
        />
        <Button
          ref={button}
          variant="primary"
          aria-keyshortcuts="PageDown"
          data-testid="example-next"
          onClick={open.isStuck ? playback.retry : playback.next}
        >
          {open.isStuck ? 'Retry' : (move.type === 'end' && endLabel) || label}
        </Button>
        {onEdit && rows[0] && !isBrief && (
          <Button
            variant="quiet"
            onClick={() => onEdit(rows.find(isPoint) ?? rows[0]!)}
            data-testid="example-edit"
          >
            Edit
          </Button>
        )}
      </div>
      {!isBrief && hasRun && commands.length > 0 && <ExampleCommands commands={commands} />}
      {!isBrief && rows.length > 0 && <Excerpt rows={rows} isOptional={hasOutput} />}
    </section>
  )
}

function SlideText({ open, playback }: Pick<Props, 'open' | 'playback'>) {
  const { intro, prediction, instructions, why } = stepOf(open)
  const slide = exampleSlideOf(open)
  if (open.isStuck)
    return (
      <p>This step's goals weren't met in ten minutes of cluster time. Retry starts it anew.</p>
    )
  if (slide === 'intro') return <LessonText text={withoutMoves(open.lesson.intro)} />
  if (slide === 'answer') {
    const { isPlayer } = open.session.page
    const isEnd = exampleForward(open).move.type === 'end'
    const lesson = isEnd ? findLesson(open.lesson.example?.lesson ?? '') : undefined
    return (
      <>
        <ExampleOutcome open={open} />
        <LessonText text={why.length > 0 ? why : intro} />
        {lesson && (
          <a
            className="example-link"
            href={`${isPlayer ? './' : ''}#lesson=${lesson.id}`}
            target={isPlayer ? '_blank' : undefined}
          >
            Lesson: {lesson.title}
          </a>
        )}
      </>
    )
  }
  const text = withoutMoves([...intro, ...(prediction?.question ?? instructions)])
  return (
    <>
      <LessonText text={text} />
      {slide === 'task' && prediction && <ExampleChoices open={open} playback={playback} />}
      {slide === 'task' && prediction && (
        <div className="example-votes">
          <VoteAdvice open={open} />
        </div>
      )}
    </>
  )
}
