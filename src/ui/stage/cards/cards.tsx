import './cards.css'
import { useSession } from '../../session/owners/contexts'
import { DiskCards } from '../disks/disk-cards'
import { FoldedTiers } from '../focus/folded-tiers'
import { FOLDED_SERVICES } from '../layout/service-row'
import { useStageContext } from '../stage-context'
import { WorkloadChips } from '../workloads/workload-chips'
import { Card } from './card'
import { ControlPlaneCard } from './control-plane-card'
import { CurtainCard } from './curtain-card'
import { DnsCard } from './dns-card'
import { BalancerCard, ClientCard } from './entrance-cards'
import { EtcdCard } from './etcd-card'
import { FoldedMasters } from './folded-masters'
import { FoldedServices } from './folded-services'
import { GateCard } from './gate-card'
import { MasterCard } from './master-card'
import type { MountedParts } from './mounted-parts'
import { ProviderCard } from './provider-card'
import { ServiceCard } from './service-card'
import { WaitingCard } from './waiting-card'
import { WorkerCard } from './worker-card'

/**
 * Renders the mounted cards (everything on the stage except pods and wires) at their layout
 * positions.
 */
export function Cards({ mounted }: { readonly mounted: MountedParts }) {
  const { model, layout } = useStageContext()
  const { spec } = useSession()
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
        <Card rect={layout.curtain}>{spec.hosted ? <CurtainCard /> : <FoldedMasters />}</Card>
      )}
      <FoldedTiers />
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
      {mounted.has('workloads') && <WorkloadChips />}
      {mounted.has('waiting') && layout.waiting.height > 0 && (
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
      <DiskCards mounted={mounted} />
      {layout.trafficCards.has(FOLDED_SERVICES) && <FoldedServices />}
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

/** Renders the cards of the client, and of the load balancers or a real cluster's control plane. */
function Entrance() {
  const { model, layout } = useStageContext()
  return (
    <>
      {model.clients.map((id) => (
        <Card key={id} rect={layout.machines.get(id)}>
          <ClientCard id={id} />
        </Card>
      ))}
      <Card rect={layout.controlPlane}>
        <ControlPlaneCard />
      </Card>
      {model.balancers.map((id) => (
        <Card key={id} rect={layout.machines.get(id)}>
          <BalancerCard id={id} />
        </Card>
      ))}
    </>
  )
}
