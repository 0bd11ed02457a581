import './service.css'
import { useViewport, ViewportPortal } from '@xyflow/react'
import { Cloud } from 'lucide-react'
import type { CSSProperties } from 'react'
import { centre, type Rect } from '../../base/rect'
import { providerSubject } from '../../kinds/cluster/provider'
import { useProvider } from '../../marks/provider-hooks'
import { usePage } from '../../session/owners/contexts'
import { showDetails } from '../../session/view/ui-state'
import { balancerKey, VISITORS } from '../layout/service-row'
import { EDGE_MARGIN } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'
import { VisitorsCard } from '../requests/visitors-card'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import { useZoomLevel } from '../surface/zoom-level'
import { Card } from './card'
import { PillWords } from './pill-words'

/** The cards of the traffic plane that are outside the cluster: Visitors and cloud load balancers. */
export default function EntryCards() {
  const page = usePage()
  const { layout, model } = useStageContext()
  const { trafficCards, tiers } = layout
  const balancers = useProvider()?.balancers ?? []
  const isOverview = useZoomLevel() === 'overview'
  const visitors = trafficCards.get(VISITORS)
  if (isOverview) return visitors && <OverviewVisitors rect={visitors} />
  return (
    <ViewportPortal>
      <Card rect={visitors} isMagnified>
        <VisitorsCard
          hasSlider={model.hasSlider || !!tiers}
          openStyle={visitors && !layout.rows ? openedAsBar(layout, visitors) : undefined}
        />
      </Card>
      {balancers.map(({ name, ip, service, targets }) => {
        const rect = trafficCards.get(balancerKey(service))
        const healthy = `${targets.filter(({ isHealthy }) => isHealthy).length} of ${targets.length} nodes`
        return (
          <Card key={name} rect={rect} isMagnified>
            <StageButton
              id={balancerKey(service)}
              className="card service-pill"
              title={`Cloud load balancer ${ip} for Service ${service}. ${healthy} pass its health check.`}
              onClick={() => showDetails(page, providerSubject)}
              data-testid="cloud-balancer"
              data-noun="cloud load balancer"
            >
              <PillWords
                cardKey={balancerKey(service)}
                icon={<Cloud size={14} aria-hidden />}
                name="Load balancer"
                states={[tiers ? ip : healthy]}
              />
            </StageButton>
          </Card>
        )
      })}
    </ViewportPortal>
  )
}

const BAR_WIDTH_MAX = 760

/** Returns the style of the opened Visitors card. It grows sideways, so that it covers none of the workers above it. */
function openedAsBar({ width, magnification: m }: StageLayout, card: Rect): CSSProperties {
  const bar = Math.min(BAR_WIDTH_MAX * m, width - 2 * EDGE_MARGIN)
  const x = Math.min(card.x, width - EDGE_MARGIN - bar)
  return { top: 'auto', bottom: 0, left: (x - card.x) / m, width: bar / m }
}

const OVERVIEW_SIZE = { width: 290, height: 24 }

/** The Visitors card in the zoomed-out overview. It floats above the canvas, and keeps its size at any zoom. */
function OverviewVisitors({ rect }: { readonly rect: Rect }) {
  const { x, y, zoom } = useViewport()
  const left = centre(rect).x * zoom + x - OVERVIEW_SIZE.width / 2
  const transform = `translate(${left}px, ${rect.y * zoom + y}px)`
  return (
    <div className="pointer-events-none absolute inset-0 z-4 overflow-clip">
      <div style={{ ...OVERVIEW_SIZE, transform }}>
        <VisitorsCard openStyle={{ top: 'auto', bottom: 0, width: '100%' }} />
      </div>
    </div>
  )
}
