import './lesson-panel.css'
import { lazyComponent } from '../base/loading/lazy-component'
import { lessonStore, phaseOf } from '../session/teaching/open-lesson'
import { ChoicesLink, Goals } from './goals'
import { LessonHeader } from './lesson-header'
import { OpeningFailureView, OpeningView } from './opening-view'
import { StepBody, TaskReminder } from './step-body'
import { StepButtons } from './step-buttons'

const ExamReview = lazyComponent(() => import('./exam/exam-review'))

interface Props {
  /** Whether a manifest is in front, so that only the goals remain, above it. */
  readonly showsGoalsOnly: boolean
  /** Whether the step's task stands above those goals. */
  readonly repeatsTask?: boolean
}

/** The Lesson tab: one step, with its goals and buttons fixed at the bottom. */
export default function LessonPanel({ showsGoalsOnly, repeatsTask }: Props) {
  const { open, opening, failure } = lessonStore.use()
  const shown = opening || failure ? undefined : open
  if (shown?.lesson.exam) return !showsGoalsOnly && <ExamReview open={shown} />
  const phase = shown && phaseOf(shown)
  const hasGoals = shown && phase !== 'question'
  return (
    <section
      className="panel lesson-panel"
      aria-label="Lesson"
      data-testid="lesson"
      data-id={shown?.source.id}
      data-step={shown && shown.status.step + 1}
      data-phase={phase ?? (failure ? 'failed' : 'opening')}
    >
      <div className="flex min-h-0 flex-1 flex-col" hidden={showsGoalsOnly}>
        {opening && <OpeningView opening={opening} />}
        {failure && <OpeningFailureView failure={failure} />}
        {shown && <LessonHeader open={shown} />}
        {shown && <StepBody key={shown.status.step} open={shown} />}
      </div>
      {shown && repeatsTask && <TaskReminder open={shown} />}
      <div className={showsGoalsOnly ? 'border-b border-line' : 'lesson-footer'} hidden={!shown}>
        {hasGoals && <Goals open={shown} isAboveEditor={showsGoalsOnly} />}
        {phase === 'question' && showsGoalsOnly && <ChoicesLink />}
        {shown && !showsGoalsOnly && <StepButtons open={shown} />}
      </div>
    </section>
  )
}
