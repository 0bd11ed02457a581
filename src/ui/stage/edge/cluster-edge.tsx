import './edge.css'
import { Suspense } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'
import { stoppedAddressOf } from '../../kinds/traffic/stopped-address'
import { useSession } from '../../session/owners/contexts'
import { useLab, useValue } from '../../session/sources/hooks'
import { Card } from '../cards/card'
import { useStageContext } from '../stage-context'
import { originOf } from './origin'

const StopMark = lazyComponent(() => import('./stop-mark'))

/** The API's edge port, unless a load balancer or a real control plane is that edge port, and a request that stopped. */
export function ClusterEdge() {
  const { model, layout } = useStageContext()
  const stopped = useValue(stoppedAddressOf(useSession()))
  // The mark leaves You, so it can't stand for a request of the visitors.
  const isVisit = useLab(
    (lab) => lab?.traffic?.some(({ url }) => originOf(url).host === stopped),
    [stopped],
  )
  if (!layout.edge) return null
  const you = layout.machines.get(model.clients[0] ?? '')
  const isDirect = !model.balancers[0] && !layout.components
  return (
    <>
      {isDirect && (
        <Card rect={layout.apiEndpoint} isMagnified>
          <p
            className="card door"
            data-testid="door"
            title="kubectl enters the cluster at the API server's address"
          >
            API address
          </p>
        </Card>
      )}
      <Suspense>{you && stopped && !isVisit && <StopMark you={you} address={stopped} />}</Suspense>
    </>
  )
}
