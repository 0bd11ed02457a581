import { fitText } from '../../base/text-width'
import { useSession } from '../../session/owners/contexts'
import { useAll, useValue } from '../../session/sources/hooks'
import { Card } from '../cards/card'
import { doorRect, isOutside } from '../layout/edge'
import { balancerKey, VISITORS } from '../layout/service-row'
import { useStageContext } from '../stage-context'
import type { TrafficWire } from '../wires/wire-list'
import { balancerDoorName } from './door-names'
import { doorsInUseOf } from './doors-in-use'

const TEXT_MARGIN = 6

/** Draws a door for each card outside the edge that has a wire to the inside. */
export default function TrafficDoors({ wires }: { readonly wires: readonly TrafficWire[] }) {
  const session = useSession()
  const { layout } = useStageContext()
  const { names } = useValue(doorsInUseOf(session))
  const { services } = session.cluster
  useAll(services)
  const outside = [...layout.trafficCards].filter(([, rect]) => isOutside(layout, rect))
  // In the rows, a load balancer lies on the edge, and is the door by itself.
  const isInside = (stop: string) =>
    !stop.startsWith(balancerKey('')) && !outside.some(([key]) => key === stop)
  return outside.map(([key, card]) => {
    const entering = wires.filter(({ edge }) => edge.from === key && isInside(edge.to))
    const all =
      key === VISITORS ? names : [balancerDoorName(services.get(key.slice(balancerKey('').length)))]
    if (!entering[0] || !all[0]) return null
    const where = entering.some(({ isAtAnyWorker }) => isAtAnyWorker) ? ' on any worker' : ''
    const forms = all[1] ? [`${all[0]} +${all.length - 1}`] : [all[0] + where, all[0]]
    const rect = doorRect(layout, card, forms[0]!)
    const text = fitText(forms, rect.width / layout.magnification - TEXT_MARGIN)
    return (
      <Card key={key} rect={doorRect(layout, card, text)} isMagnified>
        <p
          className="card door"
          data-testid="door"
          title={`Requests enter the cluster at: ${all.join(', ')}${where}`}
        >
          {text}
        </p>
      </Card>
    )
  })
}
