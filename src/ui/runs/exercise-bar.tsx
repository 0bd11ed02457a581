import { EyeOff } from 'lucide-react'
import { Button } from '../base/controls/button'
import { usePage } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { hiddenReason, setExercise, spoilersStore } from '../session/teaching/spoilers'
import { announce } from '../session/view/announce'

/** Appears above the stage while an exercise hides explanations. */
export function ExerciseBar() {
  const page = usePage()
  const spoilers = spoilersStore.use()
  if (!spoilers.isExercise) return null
  return (
    <div
      className="enlarged tone-grey flex items-center gap-2 px-4 py-1 text-[13px] leading-[17px]"
      data-testid="exercise-bar"
    >
      <EyeOff size={15} aria-hidden className="shrink-0" />
      <p className="min-w-0 flex-1">{hiddenReason(spoilers)}</p>
      <Button className="h-6 shrink-0 px-2 text-xs" onClick={() => endExercise(page)}>
        Show explanations
      </Button>
    </div>
  )
}

function endExercise(page: Page): void {
  setExercise(page, undefined)
  announce(page, 'Explanations are shown.')
}
