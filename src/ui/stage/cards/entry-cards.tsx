import './service.css'
import { useViewport, ViewportPortal } from '@xyflow/react'
import { Cloud } from 'lucide-react'
import { centre, type Rect } from '../../base/rect'
import { providerSubject } from '../../kinds/cluster/provider'
import { useProvider } from '../../marks/provider-hooks'
import { usePage } from '../../session/owners/contexts'
import { showDetails } from '../../session/view/ui-state'
import { balancerKey, VISITORS } from '../layout/service-row'
import { VisitorsCard } from '../requests/visitors-card'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import { useZoomLevel } from '../surface/zoom-level'
import { Card } from './card'

/** The cards of the traffic plane that are outside the cluster: Visitors and cloud load balancers. */
export default function EntryCards() {
  const page = usePage()
  const { trafficCards, tiers } = useStageContext().layout
  const balancers = useProvider()?.balancers ?? []
  const isOverview = useZoomLevel() === 'overview'
  const visitors = trafficCards.get(VISITORS)
  if (isOverview) return visitors && <OverviewVisitors rect={visitors} />
  return (
    <ViewportPortal>
      <Card rect={visitors} isMagnified>
        <VisitorsCard />
      </Card>
      {balancers.map(({ name, ip, service, targets }) => {
        const rect = trafficCards.get(balancerKey(service))
        const healthy = `${targets.filter(({ isHealthy }) => isHealthy).length} of ${targets.length} nodes`
        return (
          <Card key={name} rect={rect} isMagnified>
            <StageButton
              id={balancerKey(service)}
              className="service-pill entry-point-pill"
              title={`Cloud load balancer ${ip} for Service ${service}. ${healthy} pass its health check.`}
              onClick={() => showDetails(page, providerSubject)}
              data-testid="cloud-balancer"
              data-noun="cloud load balancer"
            >
              <Cloud size={14} aria-hidden />
              <span className="pill-words">
                <span>Load balancer</span>
                <span className="pill-note text-muted">{tiers ? ip : healthy}</span>
              </span>
            </StageButton>
          </Card>
        )
      })}
    </ViewportPortal>
  )
}

const OVERVIEW_SIZE = { width: 290, height: 24 }

/** Above the overview's canvas, the card keeps a readable size at any zoom. */
function OverviewVisitors({ rect }: { readonly rect: Rect }) {
  const { x, y, zoom } = useViewport()
  const left = centre(rect).x * zoom + x - OVERVIEW_SIZE.width / 2
  const transform = `translate(${left}px, ${rect.y * zoom + y}px)`
  return (
    <div className="pointer-events-none absolute inset-0 z-4 overflow-clip">
      <div style={{ ...OVERVIEW_SIZE, transform }}>
        <VisitorsCard />
      </div>
    </div>
  )
}
