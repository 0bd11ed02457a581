import { Check, Footprints, Lightbulb } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { StoryAnchor } from '#engine/lab/explanations/story'
import { gesturesOf } from '#teaching/lessons/format/moves'
import { trueChoices } from '#teaching/lessons/predictions/solution'
import { Button } from '../base/controls/button'
import { usePage } from '../session/owners/contexts'
import { type OpenLesson, stepOf } from '../session/teaching/open-lesson'
import { storyStore } from '../session/teaching/story-state'
import { coursePositionOf } from './courses'
import { EvictionNote } from './homework/homework-controls'
import { InlineText, LessonText, Listing } from './lesson-text'
import { retryStep } from './opening'
import { Revealed } from './revealed'
import { findLongestStory, useStepActions } from './step-story'
import { Unjudged } from './unjudged'
import { hidesWhy, useVerdict } from './verdict'

interface Props {
  readonly open: OpenLesson
}

/** What follows a step that is done: the prediction beside what happened, and why. */
export function StepResult({ open }: Props) {
  const { prediction, why } = stepOf(open)
  const isLast = open.status.step === open.lesson.steps.length - 1
  const verdict = useVerdict(open)
  if (verdict && hidesWhy(verdict)) {
    return (
      <Revealed key={verdict.type} label="Result" className="lesson-result">
        <Unjudged verdict={verdict} onRetry={() => retryStep(open.session.page)} />
      </Revealed>
    )
  }
  return (
    <Revealed label="Result" className="lesson-result" testId="lesson-result">
      {prediction && (
        <div className="font-semibold">
          <LessonText text={prediction.question} />
        </div>
      )}
      <Outcome open={open} />
      <GestureCommands open={open} />
      <div className="flex h-7 items-center justify-between">
        <h4 className="lesson-label">{why.length > 0 ? 'Why' : 'Done'}</h4>
        <ExplainButton open={open} />
      </div>
      <LessonText text={why} />
      {isLast && <LessonEnd open={open} />}
      {isLast && <EvictionNote />}
    </Revealed>
  )
}

/** The commands that do the same as the buttons that the learner has pressed on the stage. */
function GestureCommands({ open }: Props) {
  const commands = gesturesOf(stepOf(open)).map(({ text }) => text)
  if (commands.length === 0) return null
  return (
    <>
      <h4 className="lesson-label">As a command</h4>
      <div className="lesson-block" data-testid="lesson-command">
        <Listing text={commands.join('\n')} />
      </div>
    </>
  )
}

function Outcome({ open }: Props) {
  const choices = stepOf(open).prediction?.choices
  if (!choices) return null
  const predicted = typeof open.answer === 'number' ? choices[open.answer] : undefined
  const happened = trueChoices(open.status).flatMap((index) => choices[index] ?? [])
  const isRight = predicted !== undefined && happened.includes(predicted)
  const Icon = isRight ? Check : Lightbulb
  return (
    <div
      className={`callout lesson-outcome ${isRight ? 'tone-green' : 'tone-blue'}`}
      data-testid="lesson-outcome"
      data-right={isRight}
    >
      <Icon size={15} aria-hidden />
      <div>
        {predicted && (
          <p>
            <b>You predicted:</b> <InlineText inlines={predicted.sentence} />
          </p>
        )}
        {isRight && <b>That's what happened.</b>}
        {!isRight &&
          happened.map(({ sentence, line }) => (
            <p key={line}>
              <b>What happened:</b> <InlineText inlines={sentence} />
            </p>
          ))}
      </div>
    </div>
  )
}

/** The button that opens Explain. It is absent if the user's actions in the step caused nothing. */
export function ExplainButton({ open }: Props) {
  const page = usePage()
  const [anchor, setAnchor] = useState<StoryAnchor>()
  // The ids are joined, so that later captions don't start another search.
  const actions = useStepActions(open, (items) => items.flatMap(({ step }) => step ?? []).join())
  const { session } = open
  useEffect(() => {
    if (actions === '') return
    // A crash of the engine is reported by its `onFailure`.
    findLongestStory(session.engine.lab, actions.split(',').map(Number)).then(setAnchor, () => {})
  }, [session, actions])
  if (!anchor) return null
  return (
    <Button
      icon={Footprints}
      className="justify-self-start"
      data-testid="lesson-follow"
      onClick={() => storyStore(page).getState().explain(anchor)}
    >
      Explain what happened
    </Button>
  )
}

function LessonEnd({ open: { source, lesson } }: Props) {
  const next = coursePositionOf(source.id)?.next
  return (
    <div className="lesson-section mt-1 border-t border-line pt-3" data-testid="lesson-end">
      <p>
        <b className="font-semibold">
          {lesson.isChallenge ? 'The challenge is solved.' : "That's the end of this lesson."}
        </b>{' '}
        {next && <span className="text-muted">Next: {next.title}</span>}
      </p>
    </div>
  )
}
