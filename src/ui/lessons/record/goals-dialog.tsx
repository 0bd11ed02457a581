import { useState } from 'react'
import type { LessonDraft } from '#teaching/lessons/recording/draft'
import type { Goal } from '#teaching/lessons/recording/recording'
import { writeDraft } from '#teaching/lessons/recording/write-draft'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { shellStore } from '../../commands/shell/shell-state'
import { usePage } from '../../session/owners/contexts'
import { endRecording, lessonRecorderStore } from './recorder'

/** Lists the proposed goals of each step, and opens the lesson with the ticked ones in the editor. */
export function GoalsDialog({ draft }: { readonly draft: LessonDraft }) {
  const page = usePage()
  const [unticked, setUnticked] = useState<readonly Goal[]>([])
  const toggle = (goal: Goal) =>
    setUnticked(
      unticked.includes(goal) ? unticked.filter((other) => other !== goal) : [...unticked, goal],
    )
  // Only the last step can lack goals, because any other is merged into the next.
  const steps = draft.steps
    .filter(({ goals }) => goals.length > 0)
    .map((step) => ({ ...step, goals: step.goals.filter((goal) => !unticked.includes(goal)) }))
  const lacksGoal = steps.some(({ goals }) => goals.every(({ isGuard }) => isGuard))
  const close = () => lessonRecorderStore(page).setState({ draft: undefined })
  const write = () => {
    shellStore(page.shown).getState().hide()
    if (page.editor.open('lesson.md', writeDraft({ ...draft, steps }))) endRecording(page)
    else close()
  }
  return (
    <DialogFrame title="Choose the goals" onClose={close} ignoresOutsideClick>
      <p className="text-muted">
        A step is done when all its ticked goals are true. Give the names and values that they
        require in your task, and try a wrong answer before you grade.
      </p>
      <div
        className="my-3 grid max-h-[55vh] gap-3 overflow-auto p-0.5"
        data-testid="proposed-goals"
      >
        <Warnings texts={draft.start.warnings.map((text) => `Before step 1: ${text}`)} />
        {draft.steps.map(({ goals, warnings }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a step's position is its identity
          <fieldset key={index} className="grid min-w-0 gap-1">
            <legend className="mb-1 font-semibold">Step {index + 1}</legend>
            {goals.map((goal, position) => (
              <div key={goal.check} className="wrap-anywhere">
                <label className="flex items-center gap-2 py-0.5">
                  <input
                    type="checkbox"
                    aria-describedby={`unchecked-${index}-${position}`}
                    checked={!unticked.includes(goal)}
                    onChange={() => toggle(goal)}
                  />
                  {goal.sentence}
                </label>
                <p id={`unchecked-${index}-${position}`} className="pl-5 text-[13px] text-muted">
                  Doesn't check {goal.unchecked}.
                </p>
              </div>
            ))}
            <Warnings
              texts={
                goals.length > 0
                  ? warnings
                  : [...warnings, 'This step has no goal, so it is left out.']
              }
            />
          </fieldset>
        ))}
      </div>
      <div className="flex flex-wrap items-center justify-end gap-2">
        <p role="status" className="flex-1 text-red">
          {lacksGoal && 'In each step, tick a goal that asks for a change.'}
        </p>
        <Button onClick={close}>Keep recording</Button>
        <Button variant="primary" disabled={lacksGoal || steps.length === 0} onClick={write}>
          Write draft
        </Button>
      </div>
    </DialogFrame>
  )
}

function Warnings({ texts }: { readonly texts: readonly string[] }) {
  return [...new Set(texts)].map((text) => (
    <p key={text} className="tone-amber rounded-lg px-2.5 py-1.5 text-[13px] wrap-anywhere">
      {text}
    </p>
  ))
}
