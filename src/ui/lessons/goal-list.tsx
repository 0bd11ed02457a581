import './lesson-panel.css'
import { Circle, CircleCheck, TriangleAlert } from 'lucide-react'
import { type OpenLesson, phaseOf, stepOf } from '../session/teaching/open-lesson'
import { InlineText } from './lesson-text'

/** The mistakes that hold, and each goal with its state. It belongs inside `.lesson-goals`. */
export function GoalList({ open }: { readonly open: OpenLesson }) {
  const { goals, mistakes } = stepOf(open)
  const { status } = open
  const isDone = phaseOf(open) === 'done'
  return (
    <>
      {mistakes.map(
        ({ message }, index) =>
          !isDone &&
          status.mistakes[index]?.holds && (
            <p
              key={message.line}
              className="callout tone-amber lesson-mistake"
              data-testid="lesson-mistake"
            >
              <TriangleAlert size={15} aria-hidden />
              <span>
                <InlineText inlines={message.sentence} />
              </span>
            </p>
          ),
      )}
      <ul aria-label="Goals">
        {goals.map(({ sentence, line }, index) => {
          const isMet = status.goals[index]?.holds === true
          const Icon = isMet ? CircleCheck : Circle
          return (
            <li key={line} data-testid="lesson-goal" data-met={isMet}>
              <Icon size={15} aria-hidden className={isMet ? 'text-green' : 'text-muted'} />
              <span>
                <span className="sr-only">{isMet ? 'Met: ' : 'Not met: '}</span>
                <InlineText inlines={sentence} />
              </span>
            </li>
          )
        })}
      </ul>
    </>
  )
}
