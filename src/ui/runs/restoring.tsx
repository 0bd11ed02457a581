import { Button } from '../base/controls/button'
import { useIsSlow } from '../base/loading/use-is-slow'
import { clockText } from '../base/time'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'

/** The delay before the progress box appears, so that a short replay doesn't flash it. */
const SHOWN_AFTER_MS = 300
/** The same delay when going back, where the dimmed stage already shows that a replay is running. */
const REWIND_SHOWN_AFTER_MS = 2500

interface Props {
  /** The virtual time at which the replay ends, in microseconds. */
  readonly until: number
  /**
   * Whether the replay leads to an earlier moment that the user went back to, rather than restoring
   * a run.
   */
  readonly isRewind: boolean
  onStop(): void
  /**
   * Skips the replay and restores only the run's final state. Undefined if skipping isn't offered.
   */
  readonly onSkip?: (() => void) | undefined
}

/** Shows the progress of a replay, with buttons to stop it or to skip the history. */
export function Restoring({ until, isRewind, onStop, onSkip }: Props) {
  const { lab } = useSession()
  const state = useValue(lab)
  const isReplaying = !state || state.activity === 'replaying'
  if (!useIsSlow(isReplaying, isRewind ? REWIND_SHOWN_AFTER_MS : SHOWN_AFTER_MS)) return null
  const time = Math.min(state?.time ?? 0, until)
  // A rewind's progress keeps to a corner of the stage, because the side panel may have started it.
  const place = isRewind ? 'top-24 right-3 w-80 p-3' : 'inset-x-0 top-1/3 mx-auto w-120 p-5'
  return (
    <div
      role="status"
      data-testid="restoring"
      className={`fixed z-30 max-w-[92vw] floating ${place}`}
    >
      <p className="font-semibold">{isRewind ? 'Replaying the run' : 'Restoring your cluster'}</p>
      <progress
        className="w-full"
        aria-label={isRewind ? 'Replayed' : 'Restored'}
        max={until || 1}
        value={time}
      />
      <div className="mt-2 flex flex-wrap items-center gap-2 text-sm text-muted">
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
        <Button onClick={onStop}>{isRewind ? 'Cancel' : 'Start over'}</Button>
      </div>
    </div>
  )
}
