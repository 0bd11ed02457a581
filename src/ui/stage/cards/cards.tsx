import './cards.css'
import type { ReactNode } from 'react'
import type { Rect } from '../../base/rect'
import { useStageContext } from '../stage-context'
import { CurtainNode } from './curtain-node'
import { DnsNode } from './dns-node'
import { BalancerNode, ClientNode } from './entrance-nodes'
import { EtcdNode } from './etcd-node'
import { GateNode } from './gate-node'
import { MasterNode } from './master-node'
import type { MountedParts } from './mounted-parts'
import { ProviderNode } from './provider-node'
import { ServiceNode } from './service-node'
import { WaitingNode } from './waiting-node'
import { WorkerNode } from './worker-node'
import { WorkloadsNode } from './workloads-node'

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
          <ProviderNode />
        </Card>
      )}
      {mounted.has('entrance') && (
        <Card rect={layout.curtain}>
          <CurtainNode />
        </Card>
      )}
      {model.masters.map((id) =>
        mounted.has(id) ? (
          <Card key={id} rect={machines.get(id)}>
            <MasterNode id={id} />
          </Card>
        ) : null,
      )}
      {model.etcd.map((id) =>
        mounted.has(id) ? (
          <Card key={id} rect={machines.get(id)}>
            <EtcdNode id={id} />
          </Card>
        ) : null,
      )}
      {mounted.has('workloads') && (
        <Card rect={layout.workloads}>
          <WorkloadsNode />
        </Card>
      )}
      {mounted.has('waiting') && (
        <Card rect={layout.waiting}>
          <WaitingNode />
        </Card>
      )}
      {model.workers.map((id) =>
        mounted.has(id) ? (
          <Card key={id} rect={machines.get(id)}>
            <WorkerNode id={id} detail={mounted.get(id) ?? 1} />
          </Card>
        ) : null,
      )}
      {[...services].map(([key, rect]) =>
        mounted.has(`service:${key}`) ? (
          <Card key={`service:${key}`} rect={rect}>
            {key.startsWith('/') ? (
              <GateNode path={key} />
            ) : key === model.dns ? (
              <DnsNode id={key} />
            ) : (
              <ServiceNode id={key} />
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
          <ClientNode id={id} />
        </Card>
      ))}
      {model.balancers.map((id) => (
        <Card key={id} rect={layout.machines.get(id)}>
          <BalancerNode id={id} />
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
