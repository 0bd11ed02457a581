import { Expand, Focus } from 'lucide-react'
import { Button } from '../../base/controls/button'
import { Tip } from '../../base/controls/tip'
import { usePage } from '../../session/owners/contexts'
import type { DirectionState } from '../../session/view/direction-state'
import {
  directionStore,
  restoreDirection,
  showEverything,
} from '../../session/view/direction-state'

const LEAVE = { label: 'Show everything', Icon: Expand, run: showEverything }
const RETURN = { label: 'Focus on this step', Icon: Focus, run: restoreDirection }

/** Returns the action that leaves or restores a lesson or Explain step's focus. Undefined if the step has no focus. */
export function focusToggle({ lesson, follow, shown }: DirectionState) {
  const step = follow ?? lesson
  if (shown.focus.length > 0 || (step?.open && shown.open)) return LEAVE
  return step?.focus.length || step?.open ? RETURN : undefined
}

export function FocusButton() {
  const page = usePage()
  const toggle = directionStore.use(focusToggle)
  if (!toggle) return null
  const { label, Icon, run } = toggle
  return (
    <Tip text={label} keys="v">
      <Button
        icon={Icon}
        className="focus-button"
        aria-label={label}
        data-testid="focus-toggle"
        onClick={() => run(page)}
      >
        <span>{label}</span>
      </Button>
    </Tip>
  )
}
