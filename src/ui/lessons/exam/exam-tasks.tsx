import { ArrowRight, Flag } from 'lucide-react'
import { type KeyboardEvent, type MouseEvent, useEffect } from 'react'
import { formatCount } from '#engine/lab/explanations/words'
import { pointsOf } from '#teaching/lessons/exam/score'
import { Button } from '../../base/controls/button'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import { announce } from '../../session/view/announce'
import { LessonText } from '../lesson-text'
import type { Sitting } from '../progress-format'
import { secondsLeft, updateSitting } from './sitting'

export interface SittingProps {
  readonly open: OpenLesson
  readonly sitting: Sitting
}

interface Props extends SittingProps {
  /** Returns the keyboard focus to the terminal or the editor. */
  focusInput(): void
}

/** Whether a click came from a pointer, and didn't select text, which needs the focus to be copied. */
function isPlainClick({ detail: clickCount, target }: MouseEvent): boolean {
  const isOnButton = target instanceof Element && target.closest('button') !== null
  return clickCount > 0 && (isOnButton || getSelection()?.isCollapsed !== false)
}

/** Space isn't typing here, because it presses a button or scrolls the task. */
const isTyping = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  key.length === 1 && key !== ' ' && !ctrlKey && !metaKey

/** The numbers of all tasks, and the current task without its goals. */
export function ExamTasks({ open, sitting, focusInput }: Props) {
  const { steps } = open.lesson
  const { flagged } = sitting
  const current = Math.min(sitting.task, steps.length - 1)
  const next = (current + 1) % steps.length
  const task = steps[current]!
  const isFlagged = flagged.includes(current)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each task and each flag
  useEffect(() => {
    const minutes = Math.floor(secondsLeft(open.lesson, sitting) / 60)
    const time = sitting.isTimed ? ` ${formatCount(minutes, 'minute')} left.` : ''
    const flag = isFlagged ? ', flagged' : ''
    announce(open.session.page, `Task ${current + 1}${flag}: ${task.title}.${time}`)
  }, [current, isFlagged])
  const toggleFlag = () =>
    updateSitting(open, {
      flagged: isFlagged ? flagged.filter((other) => other !== current) : [...flagged, current],
    })
  return (
    <div
      className="enlarged flex shrink-0 flex-col border-line bg-surface wrap-anywhere max-md:h-[45%] max-md:border-b md:w-[clamp(320px,30%,480px)] md:border-r zoomed:h-auto"
      onClickCapture={(event) => isPlainClick(event) && focusInput()}
      onKeyDownCapture={(event) => isTyping(event) && focusInput()}
    >
      <TaskNumbers open={open} flagged={flagged} current={current} />
      <section
        key={current}
        aria-label="Task"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the task
        tabIndex={0}
        className="lesson-body scrolling gap-2 pt-3"
        aria-describedby="exam-task"
      >
        <p className="-mb-1 text-[13px] text-muted">
          Task {current + 1} of {steps.length} · {formatCount(pointsOf(task), 'point')}
        </p>
        <h2 className="lesson-title">
          {current + 1}. <span lang={open.lesson.language}>{task.title}</span>
        </h2>
        <div id="exam-task" className="contents">
          <LessonText text={[...task.intro, ...task.instructions]} />
        </div>
      </section>
      <div className="flex shrink-0 justify-between gap-2 border-t border-line p-2">
        <Button icon={Flag} onClick={toggleFlag}>
          {isFlagged ? 'Remove flag' : 'Flag task'}
        </Button>
        {next !== current && (
          <Button onClick={() => updateSitting(open, { task: next })}>
            {next === 0 ? 'First task' : 'Next task'} <ArrowRight size={15} aria-hidden />
          </Button>
        )}
      </div>
    </div>
  )
}

interface NumbersProps {
  readonly open: OpenLesson
  readonly flagged: readonly number[]
  readonly current: number
}

/** The numbers wrap and never scroll, so that no task is out of sight. */
function TaskNumbers({ open, flagged, current }: NumbersProps) {
  return (
    <nav
      aria-label="Tasks"
      className="grid shrink-0 grid-cols-[repeat(auto-fill,minmax(36px,1fr))] gap-1 border-b border-line p-2 text-[13px] tabular-nums"
    >
      {open.lesson.steps.map((task, index) => {
        const isFlagged = flagged.includes(index)
        const label = `${index + 1}. ${task.title} ${formatCount(pointsOf(task), 'point')}`
        return (
          <button
            key={task.line}
            type="button"
            title={task.title}
            aria-label={isFlagged ? `${label}, flagged` : label}
            aria-current={index === current}
            className="flex h-8 items-center justify-center gap-0.5 rounded-lg border border-line hover:bg-grey-soft aria-[current=true]:border-accent aria-[current=true]:bg-accent-soft aria-[current=true]:font-semibold"
            onClick={() => updateSitting(open, { task: index })}
          >
            {index + 1}
            {isFlagged && <Flag size={11} aria-hidden fill="currentColor" className="text-amber" />}
          </button>
        )
      })}
    </nav>
  )
}
