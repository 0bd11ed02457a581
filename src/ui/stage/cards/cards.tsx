import './cards.css'
import type { ReactNode } from 'react'
import type { Rect } from '../../base/rect'
import { useStageContext } from '../stage-context'
import { CurtainCard } from './curtain-node'
import { DnsCard } from './dns-node'
import { BalancerCard, ClientCard } from './entrance-nodes'
import { EtcdCard } from './etcd-node'
import { GateCard } from './gate-node'
import { MasterCard } from './master-node'
import type { MountedParts } from './mounted-parts'
import { ProviderCard } from './provider-node'
import { ServiceCard } from './service-node'
import { WaitingCard } from './waiting-node'
import { WorkerCard } from './worker-node'
import { WorkloadsCard } from './workloads-node'

/**
 * Renders the mounted cards (everything on the stage except pods and wires) at their layout
 * positions.
 */
export function Cards({ mounted }: { readonly mounted: MountedParts }) {
  const { model, layout } = useStageContext()
  const { machines, services } = layout
  return (
    <>
      {mounted.has('entrance') && <Entrance />}
      {mounted.has('entrance') && (
        <Card rect={layout.provider}>
          <ProviderCard />
        </Card>
      )}
      {mounted.has('entrance') && (
        <Card rect={layout.curtain}>
          <CurtainCard />
        </Card>
      )}
      {model.masters.map((id) =>
        mounted.has(id) ? (
          <Card key={id} rect={machines.get(id)}>
            <MasterCard id={id} />
          </Card>
        ) : null,
      )}
      {model.etcd.map((id) =>
        mounted.has(id) ? (
          <Card key={id} rect={machines.get(id)}>
            <EtcdCard id={id} />
          </Card>
        ) : null,
      )}
      {mounted.has('workloads') && (
        <Card rect={layout.workloads}>
          <WorkloadsCard />
        </Card>
      )}
      {mounted.has('waiting') && (
        <Card rect={layout.waiting}>
          <WaitingCard />
        </Card>
      )}
      {model.workers.map((id) =>
        mounted.has(id) ? (
          <Card key={id} rect={machines.get(id)}>
            <WorkerCard id={id} detail={mounted.get(id) ?? 1} />
          </Card>
        ) : null,
      )}
      {[...services].map(([key, rect]) =>
        mounted.has(`service:${key}`) ? (
          <Card key={`service:${key}`} rect={rect}>
            {key.startsWith('/') ? (
              <GateCard path={key} />
            ) : key === model.dns ? (
              <DnsCard id={key} />
            ) : (
              <ServiceCard id={key} />
            )}
          </Card>
        ) : null,
      )}
    </>
  )
}

/** Renders the cards of the client and the load balancers. */
function Entrance() {
  const { model, layout } = useStageContext()
  return (
    <>
      {model.clients.map((id) => (
        <Card key={id} rect={layout.machines.get(id)}>
          <ClientCard id={id} />
        </Card>
      ))}
      {model.balancers.map((id) => (
        <Card key={id} rect={layout.machines.get(id)}>
          <BalancerCard id={id} />
        </Card>
      ))}
    </>
  )
}

function Card({ rect, children }: { readonly rect?: Rect; readonly children: ReactNode }) {
  if (!rect) return null
  const { x, y, width, height } = rect
  return (
    <div className="stage-card" style={{ transform: `translate(${x}px, ${y}px)`, width, height }}>
      {children}
    </div>
  )
}
