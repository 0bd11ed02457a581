import { ChevronDown, CircleCheck, CircleX, RotateCcw, TriangleAlert } from 'lucide-react'
import type { TaskResult } from '#engine/lab/lessons/lesson-step'
import { hasReview } from '#teaching/lessons/exam/review'
import {
  formatScore,
  isFullScore,
  percentOf,
  scoreExam,
  scoreTask,
} from '#teaching/lessons/exam/score'
import type { Step } from '#teaching/lessons/format/lesson'
import { withoutMoves } from '#teaching/lessons/format/moves'
import { Button } from '../../base/controls/button'
import { studentScope } from '../../base/modes/class-mode'
import { setDialog } from '../../commands/dialog-state'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import { SaveResultButton } from '../homework/homework-controls'
import { LessonHeader } from '../lesson-header'
import { InlineText, LessonText } from '../lesson-text'
import { restartLesson } from '../opening'
import { Revealed } from '../revealed'
import { passMarksStore } from './pass-marks'
import { useAttempts, useSitting } from './sitting'

function confirmRetry(open: OpenLesson): void {
  setDialog(open.session.page, {
    kind: 'confirm',
    title: 'Try the exam again?',
    text: studentScope
      ? "This cluster is removed. Your teacher gets the result of every attempt. This can't be undone."
      : "This cluster and its result are removed, so save the result first if you need it. Your best score stays. This can't be undone.",
    submitLabel: 'Try again',
    run: () => void restartLesson(open),
  })
}

/** The Lesson tab of a judged exam. The stage beside it shows the user's cluster. */
export default function ExamReview({ open }: { readonly open: OpenLesson }) {
  const { steps } = open.lesson
  const { tasks } = open.status
  const isTimed = useSitting(open)?.isTimed
  const passMark = passMarksStore.use((marks) => marks[open.source.id])
  const { canStart, summary, rules } = useAttempts(open)
  // The exam's text has its solutions if the student has opened it from Learn.
  const showsSolutions = hasReview(open.lesson) && !rules?.hidesSolutions
  if (!tasks) return null
  const score = scoreExam(steps, tasks)
  return (
    <section className="panel lesson-panel" aria-label="Exam review" data-step="review">
      <LessonHeader open={open} />
      <div className="lesson-body scrolling">
        <Revealed label="Score">
          <p>
            <b className="mr-2 text-3xl font-semibold">{percentOf(score)}%</b> {formatScore(score)}
            {!isTimed && ', untimed'}
          </p>
          <p className="text-[13px] text-muted">{summary}</p>
          {passMark !== undefined && (
            <p
              className={`font-medium ${percentOf(score) >= passMark ? 'text-green' : 'text-red'}`}
            >
              {percentOf(score) >= passMark ? 'You reached' : 'You are below'} the pass mark of{' '}
              {passMark}%.
            </p>
          )}
          {score.topics.map((topic) => (
            <p key={topic.topic} className="flex justify-between gap-2 text-[13px]">
              {topic.topic} <span className="shrink-0 text-muted">{formatScore(topic)}</span>
            </p>
          ))}
        </Revealed>
        <div>
          {steps.map((task, index) => (
            <TaskReview
              key={task.line}
              number={index + 1}
              task={task}
              result={tasks[index]!}
              showsSolution={showsSolutions}
            />
          ))}
        </div>
        <p className="text-[13px] text-muted">
          {!showsSolutions && 'This exam comes without solutions. '}Changes to the cluster no longer
          count.
        </p>
      </div>
      <div className="lesson-buttons gap-1 border-t border-line">
        <SaveResultButton />
        {canStart && (
          <Button icon={RotateCcw} onClick={() => confirmRetry(open)}>
            Try again…
          </Button>
        )}
      </div>
    </section>
  )
}

function Mark({ isMet }: { readonly isMet: boolean }) {
  const Icon = isMet ? CircleCheck : CircleX
  const className = `h-lh shrink-0 ${isMet ? 'text-green' : 'text-red'}`
  return <Icon size={15} role="img" aria-label={isMet ? 'Met' : 'Missed'} className={className} />
}

interface TaskProps {
  readonly number: number
  readonly task: Step
  readonly result: TaskResult
  readonly showsSolution: boolean
}

/** A task that lost points begins expanded. */
function TaskReview({ number, task, result, showsSolution }: TaskProps) {
  const score = scoreTask(task, result)
  const [solution = []] = task.solutions
  const mistakes = task.mistakes.filter((_, index) => result.mistakes[index]?.holds)
  return (
    <details className="group border-t border-line" open={!isFullScore(score)}>
      <summary className="flex cursor-default items-center gap-2 py-2">
        <Mark isMet={isFullScore(score)} />
        <b className="flex-1 font-semibold">
          {number}. {task.title}
        </b>
        <span className="shrink-0 text-[13px] text-muted">{formatScore(score)}</span>
        <ChevronDown size={14} aria-hidden className="text-muted group-open:rotate-180" />
      </summary>
      <div className="lesson-section pb-3">
        <LessonText text={withoutMoves([...task.intro, ...task.instructions])} />
        <ul aria-label="Goals" className="grid gap-1 text-[13px]">
          {result.goals.map(({ holds, heldAtStart }, index) => (
            <li key={task.goals[index]!.line} className="flex gap-2">
              <Mark isMet={holds} />
              <span>
                <InlineText inlines={task.goals[index]!.sentence} />
                {heldAtStart && !holds && (
                  <span className="block text-red">
                    This had to stay true, so the task earns nothing.
                  </span>
                )}
              </span>
            </li>
          ))}
        </ul>
        {mistakes.map(({ message }) => (
          <p key={message.line} className="callout tone-amber text-[13px]">
            <TriangleAlert size={15} aria-hidden />
            <span>
              <InlineText inlines={message.sentence} />
            </span>
          </p>
        ))}
        {showsSolution && solution.length > 0 && <h3 className="lesson-label">Solution</h3>}
        {showsSolution && <LessonText text={[...solution, ...task.why]} />}
      </div>
    </details>
  )
}
