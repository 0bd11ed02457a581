import { History } from 'lucide-react'
import { Button } from '../base/button'
import { clockText } from '../base/time'
import { Tip } from '../base/tip'
import { goBackStep } from '../commands/go-back'
import type { Session } from '../session/owners/session'
import { goBack } from '../session/runs/visit'
import { timelineStore } from './timeline-state'

/**
 * The button that goes back in time: to the moment selected on the timeline, or else by 30 seconds.
 */
export function BackButton({ session }: { readonly session: Session }) {
  const selectedTime = timelineStore.use((state) => state.selectedTime)
  const isPast = selectedTime !== undefined && selectedTime < (session.lab.get()?.time ?? 0)
  const tip = isPast
    ? 'See the cluster as it was then'
    : 'Go back 30 s. Click the timeline to choose another moment'
  return (
    <Tip text={tip} keys={isPast ? undefined : 'b'}>
      <Button
        icon={History}
        className={`shrink-0 px-2 ${isPast ? '' : 'btn-quiet'}`}
        data-testid="go-back"
        onClick={() => (isPast ? goBack(session.page.run, selectedTime) : goBackStep(session))}
      >
        <span className={isPast ? '' : 'sr-only'}>
          {isPast ? `Go back to ${clockText(selectedTime, 0)}` : 'Go back 30 s'}
        </span>
      </Button>
    </Tip>
  )
}
