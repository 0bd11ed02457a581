import './service.css'
import { splitKey } from '../../../api/object'
import { formatCount } from '../../base/words'
import { KindIcon } from '../../marks/kind-icon'
import { usePage } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { openMenu } from '../../session/view/ui-state'
import { FOLDED_SERVICES } from '../layout/service-row'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import { Card } from './card'

/** The card for the Services that have none of their own. Its menu selects one, which unfolds it. */
export function FoldedServices() {
  const page = usePage()
  const { views, model, layout } = useStageContext()
  const { unready } = useValue(views.notableServices)
  const folded = model.services.filter((key) => !layout.services.has(key))
  const unreadyCount = folded.filter((key) => unready.includes(key)).length
  const choices = folded.map((key) => ({
    subject: { kind: 'service', key } as const,
    label: `Service ${splitKey(key).name}${unready.includes(key) ? ', no ready endpoints' : ''}`,
  }))
  return (
    <Card rect={layout.trafficCards.get(FOLDED_SERVICES)}>
      <StageButton
        id={FOLDED_SERVICES}
        className="service-pill folded-services nopan"
        aria-haspopup="menu"
        title="Show the other Services"
        data-testid="folded-services"
        data-state={unreadyCount > 0 ? 'empty' : 'ready'}
        onClick={({ currentTarget: opener }) => {
          const { left, bottom } = opener.getBoundingClientRect()
          openMenu(page, { choices, x: left, y: bottom, opener })
        }}
      >
        <KindIcon kind="Service" />
        {unreadyCount > 0
          ? `+${folded.length}, ${unreadyCount} not ready`
          : `+${formatCount(folded.length, 'Service')}`}
      </StageButton>
    </Card>
  )
}
