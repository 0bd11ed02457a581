import { useEffect, useState } from 'react'
import { Button } from '../base/button'
import { clockText } from '../base/time'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'

/** The delay before the progress box appears, so that a short replay doesn't flash it. */
const SHOWN_AFTER_MS = 300
/** The same delay when going back, where the dimmed stage already shows that a replay is running. */
const VISIT_SHOWN_AFTER_MS = 2500

interface Props {
  /** The virtual time at which the replay ends, in microseconds. */
  readonly until: number
  /**
   * Whether the replay leads to an earlier moment that the user is visiting, rather than restoring
   * a run.
   */
  readonly isVisit: boolean
  onStop(): void
  /**
   * Skips the replay and restores only the run's final state. Undefined if skipping isn't offered.
   */
  readonly onSkip?: (() => void) | undefined
}

/** Shows the progress of a replay, with buttons to stop it or to skip the history. */
export function Restoring({ until, isVisit, onStop, onSkip }: Props) {
  const { lab } = useSession()
  const state = useValue(lab)
  const isReplaying = !state || state.activity === 'replaying'
  const [hasDelayPassed, setDelayPassed] = useState(false)
  useEffect(() => {
    if (!isReplaying) return
    const timer = setTimeout(
      () => setDelayPassed(true),
      isVisit ? VISIT_SHOWN_AFTER_MS : SHOWN_AFTER_MS,
    )
    return () => clearTimeout(timer)
  }, [isReplaying, isVisit])
  if (!isReplaying || !hasDelayPassed) return null
  const time = Math.min(state?.time ?? 0, until)
  return (
    <div
      role="status"
      data-testid="restoring"
      className="fixed inset-x-0 top-1/3 z-30 mx-auto w-[min(480px,92vw)] rounded-xl border border-line bg-surface p-5 shadow-xl"
    >
      <p className="mb-3 font-semibold">{isVisit ? 'Going back' : 'Restoring your cluster'}</p>
      <div
        role="progressbar"
        aria-label={isVisit ? 'Replayed' : 'Restored'}
        aria-valuemax={until}
        aria-valuenow={time}
        className="h-1.5 overflow-hidden rounded-full bg-grey-soft"
      >
        <div className="h-full bg-accent" style={{ width: `${(time / (until || 1)) * 100}%` }} />
      </div>
      <div className="mt-3 flex flex-wrap items-center gap-2 text-sm text-muted">
        <span className="flex-1 font-mono whitespace-nowrap">
          {clockText(time)} of {clockText(until)}
        </span>
        {onSkip && (
          <Button
            title="Restores only the end of the run, and lists what is left out"
            onClick={onSkip}
          >
            Skip history
          </Button>
        )}
        <Button onClick={onStop}>{isVisit ? 'Cancel' : 'Start over'}</Button>
      </div>
    </div>
  )
}
