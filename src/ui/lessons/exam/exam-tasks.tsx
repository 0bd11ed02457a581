import { Flag } from 'lucide-react'
import type { MouseEvent } from 'react'
import { formatCount } from '../../../lab/explanations/words'
import { pointsOf } from '../../../lessons/exam/score'
import { Button } from '../../base/button'
import { LessonText } from '../lesson-text'
import type { OpenLesson } from '../open-lesson'
import type { Sitting } from '../progress-format'
import { updateSitting } from './sitting'

export interface SittingProps {
  readonly open: OpenLesson
  readonly sitting: Sitting
}

const keepInView = (button: HTMLElement | null) => void button?.scrollIntoView({ block: 'nearest' })

/** Leaves the keyboard focus in the terminal or the editor when the user clicks a button. */
const keepFocus = (event: MouseEvent) => event.preventDefault()

/** The list of tasks, and the current task without its goals. */
export function ExamTasks({ open, sitting }: SittingProps) {
  const { steps } = open.lesson
  const { flagged } = sitting
  const current = Math.min(sitting.task, steps.length - 1)
  const task = steps[current]!
  const isFlagged = flagged.includes(current)
  const toggleFlag = () =>
    updateSitting(open, {
      flagged: isFlagged ? flagged.filter((other) => other !== current) : [...flagged, current],
    })
  return (
    <div className="enlarged flex shrink-0 flex-col border-line bg-surface wrap-anywhere max-md:h-[45%] max-md:border-b md:w-[clamp(320px,30%,480px)] md:border-r">
      <nav
        aria-label="Tasks"
        className="flex max-h-[35%] shrink-0 overflow-auto border-b border-line p-2 text-[13px] md:flex-col"
      >
        {steps.map((step, index) => (
          <button
            key={step.line}
            type="button"
            ref={index === current ? keepInView : undefined}
            aria-current={index === current}
            className="flex shrink-0 items-center gap-2 rounded-lg px-2 py-1 text-left hover:bg-grey-soft aria-[current=true]:bg-accent-soft aria-[current=true]:font-semibold"
            onMouseDown={keepFocus}
            onClick={() => updateSitting(open, { task: index })}
          >
            <span className="flex-1 truncate">
              {index + 1}. {step.title}
            </span>
            {flagged.includes(index) && (
              <Flag size={13} role="img" aria-label="Flagged" fill="currentColor" />
            )}
            <span className="font-normal">{formatCount(pointsOf(step), 'point')}</span>
          </button>
        ))}
      </nav>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the task */}
      <section key={current} aria-label="Task" tabIndex={0} className="lesson-body gap-2 pt-3">
        <h2 className="lesson-title">
          {current + 1}. {task.title}
        </h2>
        <LessonText text={[...task.intro, ...task.instructions]} />
        <Button
          icon={Flag}
          className="mt-1 shrink-0 self-start"
          onMouseDown={keepFocus}
          onClick={toggleFlag}
        >
          {isFlagged ? 'Remove flag' : 'Flag task'}
        </Button>
      </section>
    </div>
  )
}
