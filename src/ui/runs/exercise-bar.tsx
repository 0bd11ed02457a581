import { EyeOff } from 'lucide-react'
import { announce } from '../base/announce'
import { hiddenReason, hidesMachineFaults, useSpoilers } from '../session/spoilers'

/** Appears above the stage while a challenge or an exercise hides explanations. */
export function ExerciseBar() {
  const spoilers = useSpoilers()
  if (!hidesMachineFaults(spoilers)) return null
  return (
    <div
      className={`enlarged tone-grey flex items-center gap-2 px-4 py-1 text-[13px] leading-[17px] ${spoilers.isExercise ? '' : 'max-[719px]:hidden'}`}
      data-testid="exercise-bar"
    >
      <EyeOff size={15} aria-hidden className="shrink-0" />
      <p className="min-w-0 flex-1">{hiddenReason(spoilers)}</p>
      {spoilers.isExercise && (
        <button type="button" className="btn h-6 shrink-0 px-2 text-xs" onClick={endExercise}>
          Show explanations
        </button>
      )}
    </div>
  )
}

function endExercise(): void {
  useSpoilers.setState({ isExercise: false, startEndedAt: 0 })
  announce('Explanations are shown.')
}
