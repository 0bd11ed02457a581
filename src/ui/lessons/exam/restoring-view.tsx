import type { Opening } from '../../session/teaching/open-lesson'
import { SetupProgress } from '../opening-view'
import { timeLeftText } from './sitting'

interface Props {
  readonly opening: Opening
  /** Infinite in an untimed run. */
  readonly secondsLeft: number
}

/** The replay of a running exam. It has no buttons, because stopping it would leave the exam. */
export function RestoringView({ opening, secondsLeft }: Props) {
  return (
    <div className="lesson-section p-4" role="status" data-testid="exam-restoring">
      <h1 className="lesson-title">{opening.title}</h1>
      <p className="text-muted">Restoring your cluster. The exam continues when it is ready.</p>
      <SetupProgress fraction={opening.fraction} />
      {Number.isFinite(secondsLeft) && (
        <p className="font-semibold tabular-nums">
          The timer is paused, with {timeLeftText(secondsLeft)}.
        </p>
      )}
    </div>
  )
}
