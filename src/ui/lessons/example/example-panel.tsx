import './example.css'
import { ChevronLeft } from 'lucide-react'
import { type MouseEvent, type ReactNode, useEffect, useMemo, useRef } from 'react'
import { findLesson } from '#teaching/lessons/catalog'
import { Button } from '../../base/controls/button'
import { IconButton } from '../../base/controls/icon-button'
import { leaveExample } from '../../session/teaching/open-example'
import { stepOf } from '../../session/teaching/open-lesson'
import type { LessonPlayback } from '../playback/lesson-playback'
import { type PlayedStep, STUCK_TEXT, slideDirectionOf } from '../playback/playback-state'
import { Commands, type ShownCommand, useShownCommands } from '../presenter/commands'
import { SlideText } from '../presenter/slide-text'
import { hasRun, moveOf, showsQuestion, slideOf } from '../presenter/slides'
import { VoteAdvice } from '../presenter/vote-advice'
import { type ExcerptRow, filesAt, isPoint, rowsOf } from './excerpt'
import { Excerpt } from './excerpt-view'

interface Props {
  readonly open: PlayedStep
  readonly playback: LessonPlayback
  /** What stands before the step's number: the way out. */
  readonly exit: ReactNode
  /** The label of the last button. The default leads back to the user's cluster. */
  readonly endLabel?: string
  /** Opens the editor at a row. Undefined if there is none. */
  readonly onEdit?: (row: ExcerptRow) => void
  /** True if the editor or a tool has the excerpt's place. */
  readonly isBrief?: boolean
}

/** An example's one layout: a few sentences and one button, above the lines that they are about. */
export function ExamplePanel({ open, playback, exit, endLabel, onEdit, isBrief }: Props) {
  const { lesson, status } = open
  const slide = slideOf(open)
  const isRun = hasRun(open)
  const { lines } = slideDirectionOf(open) ?? {}
  const rows = useMemo(
    () => rowsOf(filesAt(lesson, { step: status.step, hasRun: isRun }), lines ?? [], isRun),
    [lesson, status.step, isRun, lines],
  )
  const all = useShownCommands(lesson, status.step)
  // A step that marks no line is about its commands.
  const isPointOf = ({ showsOutput }: ShownCommand) => showsOutput || !rows.some(isPoint)
  const commands = slide === 'answer' ? all.filter(isPointOf) : all
  const hasOutput = isRun && all.some(isPointOf)
  const [back, forward] = [moveOf(open, 'back'), moveOf(open, 'next')]
  const isEnd = forward?.type === 'end'
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    // A frame must not take the focus from the page that embeds it.
    if (self === top || document.hasFocus()) button.current?.focus({ preventScroll: true })
  }, [])
  return (
    <section
      className="panel example enlarged"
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
        {slide === 'intro' ? (
          <span>Introduction</span>
        ) : (
          lesson.steps.length > 1 && (
            <span>{`Step ${status.step + 1} of ${lesson.steps.length}`}</span>
          )
        )}
      </header>
      <h2>{slide === 'task' || slide === 'run' ? stepOf(open).title : lesson.title}</h2>
      <div className="example-text" aria-live="polite" data-testid="example-text">
        {open.isStuck ? (
          <p>{STUCK_TEXT} Retry starts it anew.</p>
        ) : (
          <SlideText
            open={open}
            onPredict={(answer) => playback.update({ answer })}
            onRetry={playback.retry}
          />
        )}
        {showsQuestion(open) && (
          <div className="example-votes">
            <VoteAdvice open={open} />
          </div>
        )}
        {isEnd && <LessonLink open={open} />}
      </div>
      <div className="example-buttons">
        <IconButton
          icon={ChevronLeft}
          label={back?.label ?? 'Back'}
          keys="Page Up"
          disabled={!back}
          onClick={playback.back}
        />
        <Button
          ref={button}
          variant="primary"
          aria-keyshortcuts="PageDown"
          data-testid="example-next"
          onClick={open.isStuck ? playback.retry : playback.next}
        >
          {open.isStuck ? 'Retry' : (isEnd && endLabel) || forward?.label}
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
      {!isBrief && isRun && commands.length > 0 && <Commands commands={commands} />}
      {!isBrief && rows.length > 0 && <Excerpt rows={rows} isOptional={hasOutput} />}
    </section>
  )
}

/** Leads to the lesson that teaches the example. */
function LessonLink({ open }: Pick<Props, 'open'>) {
  const { page } = open.session
  const { isPlayer } = page
  const lesson = findLesson(open.lesson.example?.lesson ?? '')
  if (!lesson) return null
  const openWithWayBack = (event: MouseEvent) => {
    const { openStepAsAnswer } = page.home.features
    // With one of these keys, the browser opens the link in another tab or window.
    if (!openStepAsAnswer || event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    leaveExample(page)
    void openStepAsAnswer(lesson.id)
  }
  return (
    <a
      className="link text-xs"
      href={`${isPlayer ? './' : ''}#lesson=${lesson.id}`}
      target={isPlayer ? '_blank' : undefined}
      onClick={openWithWayBack}
    >
      Lesson: {lesson.title}
    </a>
  )
}
