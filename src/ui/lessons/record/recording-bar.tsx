import { CircleDot } from 'lucide-react'
import { useEffect } from 'react'
import { Button } from '../../base/controls/button'
import { setDialog } from '../../commands/dialog-state'
import { usePage, useRun } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { GoalsDialog } from './goals-dialog'
import {
  beginRecording,
  endRecording,
  endStep,
  finishRecording,
  hasRoomForStep,
  lessonRecorderStore,
} from './recorder'

function cancel(page: Page): void {
  if (lessonRecorderStore(page).getState().marks.length === 0) return void endRecording(page)
  setDialog(page, {
    kind: 'confirm',
    title: 'Discard the recording?',
    text: "The recorded steps are lost. Your cluster stays as it is. This can't be undone.",
    submitLabel: 'Discard recording',
    run: () => endRecording(page),
  })
}

/** Stands above the stage while a lesson is recorded. */
export default function RecordingBar() {
  const page = usePage()
  const present = useRun((run) => run.present)
  const isRewind = useRun((run) => run.isRewind)
  const { marks, activity, obstacle, draft, stopRehearsal } = lessonRecorderStore.use()
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new cluster must be compared with the marks
  useEffect(() => void beginRecording(page), [page, present])
  const isWaiting = activity !== undefined || isRewind
  const advice = isRewind
    ? 'Return to the present to continue.'
    : 'Do what the learner should do, then end the step.'
  // A disabled button would lose the keyboard focus.
  const unlessWaiting = (action: (page: Page) => unknown) => ({
    'aria-disabled': isWaiting,
    className: 'aria-disabled:opacity-50',
    onClick: () => isWaiting || action(page),
  })
  return (
    <section
      aria-label="Recording"
      data-testid="recording-bar"
      className="flex shrink-0 flex-wrap items-center gap-x-2.5 gap-y-1 border-b border-line bg-accent-soft px-3 py-1"
    >
      <CircleDot size={16} aria-hidden className="shrink-0 text-red" />
      <strong>{obstacle ? "Can't record" : `Recording step ${Math.max(1, marks.length)}`}</strong>
      <p role="status" className="min-w-48 flex-1">
        {obstacle ?? activity ?? advice}
      </p>
      {!obstacle && hasRoomForStep(marks) && (
        <Button variant="primary" {...unlessWaiting(endStep)}>
          End step
        </Button>
      )}
      {!obstacle && <Button {...unlessWaiting(finishRecording)}>Finish…</Button>}
      {stopRehearsal ? (
        <Button variant="quiet" onClick={stopRehearsal}>
          Stop trying
        </Button>
      ) : (
        <Button
          variant="quiet"
          {...(activity ? unlessWaiting(cancel) : { onClick: () => cancel(page) })}
        >
          Cancel
        </Button>
      )}
      {draft && <GoalsDialog draft={draft} />}
    </section>
  )
}
