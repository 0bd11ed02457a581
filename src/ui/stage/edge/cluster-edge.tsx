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

/**
 * Draws two things on the cluster's outline: the label "API address", unless a load balancer or a real cluster's
 * control plane is there, and the mark for a request of the user's that couldn't enter the cluster.
 */
export function ClusterEdge() {
  const { model, layout } = useStageContext()
  const stopped = useValue(stoppedAddressOf(useSession()))
  // The mark's wire starts at the user's computer, so it isn't drawn if visitors sent the request that stopped.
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
