import { History } from 'lucide-react'
import { Button } from '../base/button'
import { clockText } from '../base/time'
import { Tip } from '../base/tip'
import { useCapability } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { goBack } from '../session/runs/visit'
import { Strip, ZoomMenu } from './strip'
import { timelineStore, useVisibleLines } from './timeline-state'

/** The timeline, and the button that goes back to the moment that the user has clicked on it. */
export function Timeline() {
  const session = useSession()
  const time = timelineStore.use((state) => state.selectedTime)
  const canGoBack = useCapability('runs')
  return (
    <>
      <Strip session={session} lines={useVisibleLines()} />
      {canGoBack && time !== undefined && time < (session.lab.get()?.time ?? 0) && (
        <Tip text="See the cluster as it was then">
          <Button
            icon={History}
            data-testid="go-back"
            onClick={() => goBack(session.page.run, time)}
          >
            Go back to {clockText(time, 0)}
          </Button>
        </Tip>
      )}
      <ZoomMenu session={session} />
    </>
  )
}
