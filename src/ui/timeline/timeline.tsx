import { ChartLine, History } from 'lucide-react'
import { Button } from '../base/controls/button'
import { Tip } from '../base/controls/tip'
import { clockText } from '../base/time'
import { useChartedWorkload } from '../kinds/workloads/charted-workload'
import { useCapability } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { goBack } from '../session/runs/rewind'
import { chartStore, showChart } from '../session/view/chart-state'
import { viewStore } from '../session/view/view-settings'
import { Strip, ZoomMenu } from './strip'
import { timelineStore, useVisibleLines } from './timeline-state'

/** The timeline, and the button that goes back to the moment that the user has clicked on it. */
export function Timeline() {
  const session = useSession()
  const time = timelineStore.use((state) => state.selectedTime)
  const canGoBack = useCapability('runs')
  const isFeedOpen = viewStore.use((state) => state.feedOpen)
  const hasWorkload = useChartedWorkload() !== undefined
  const isEnlarged = chartStore.use((state) => state.isOpen) && !isFeedOpen
  return (
    <>
      <Strip session={session} lines={useVisibleLines()} />
      {canGoBack && (hasWorkload || isEnlarged) && (
        <Tip text="Enlarge the timeline">
          <Button
            variant="quiet"
            icon={ChartLine}
            className="timeline-enlarge"
            aria-label="Enlarge the timeline"
            aria-pressed={isEnlarged}
            data-testid="enlarge-timeline"
            onClick={() => showChart(session.page, !isEnlarged)}
          />
        </Tip>
      )}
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
