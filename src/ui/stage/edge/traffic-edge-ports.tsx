import { fitText } from '../../base/text-width'
import { useSession } from '../../session/owners/contexts'
import { useAll, useValue } from '../../session/sources/hooks'
import { Card } from '../cards/card'
import { edgePortRect, isOutside } from '../layout/edge'
import { balancerKey, VISITORS } from '../layout/service-row'
import { useStageContext } from '../stage-context'
import type { TrafficWire } from '../wires/wire-list'
import { balancerEdgePortName } from './edge-port-names'
import { edgePortsInUseOf } from './edge-ports-in-use'

const TEXT_MARGIN = 6

/** Draws a label, such as `node port 30080`, where the wire from each outside card crosses the cluster's outline. */
export default function TrafficEdgePorts({ wires }: { readonly wires: readonly TrafficWire[] }) {
  const session = useSession()
  const { layout } = useStageContext()
  const { names } = useValue(edgePortsInUseOf(session))
  const { services } = session.cluster
  useAll(services)
  const outside = [...layout.trafficCards].filter(([, rect]) => isOutside(layout, rect))
  // In the row layout, a load balancer's card lies on the cluster's outline, so a wire to it needs no port label.
  const isInside = (stop: string) =>
    !stop.startsWith(balancerKey('')) && !outside.some(([key]) => key === stop)
  return outside.map(([key, card]) => {
    const entering = wires.filter(({ edge }) => edge.from === key && isInside(edge.to))
    const all =
      key === VISITORS
        ? names
        : [balancerEdgePortName(services.get(key.slice(balancerKey('').length)))]
    if (!entering[0] || !all[0]) return null
    const where = entering.some(({ isAtAnyWorker }) => isAtAnyWorker) ? ' on any worker' : ''
    const forms = all[1] ? [`${all[0]} +${all.length - 1}`] : [all[0] + where, all[0]]
    const rect = edgePortRect(layout, card, forms[0]!)
    const text = fitText(forms, rect.width / layout.magnification - TEXT_MARGIN)
    return (
      <Card key={key} rect={edgePortRect(layout, card, text)} isMagnified>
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
