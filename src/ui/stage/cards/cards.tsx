import './cards.css'
import type { ComponentType } from 'react'
import { useSession } from '../../session/owners/contexts'
import { DiskCards } from '../disks/disk-cards'
import { FoldedTiers } from '../focus/folded-tiers'
import { RowCards } from '../rows/row-cards'
import { useStageContext } from '../stage-context'
import { WorkloadCards } from '../workloads/workload-cards'
import { AddWorkerButton } from './add-worker-button'
import { Card } from './card'
import { ControlPlaneCard } from './control-plane-card'
import { CurtainCard } from './curtain-card'
import { DnsCard } from './dns-card'
import { BalancerCard, ClientCard } from './entrance-cards'
import { EntryPointCard } from './entry-point-card'
import { FoldedMasters } from './folded-masters'
import { MachineCard } from './machine-card'
import type { MountedParts } from './mounted-parts'
import { ProviderCard } from './provider-card'
import { ServiceCard } from './service-card'
import { WaitingCard } from './waiting-card'

/**
 * Renders the mounted cards (everything on the stage except pods and wires) at their layout
 * positions.
 */
export function Cards({ mounted }: { readonly mounted: MountedParts }) {
  const { model, layout } = useStageContext()
  const { spec } = useSession()
  const { machines, services } = layout
  const cardsOf = (ids: readonly string[], Content: ComponentType<{ readonly id: string }>) =>
    ids.map((id) => (
      <Card key={id} rect={machines.get(id)} isMagnified>
        <Content id={id} />
      </Card>
    ))
  const isMounted = (id: string) => mounted.has(id)
  return (
    <>
      {cardsOf(model.clients, ClientCard)}
      <Card rect={layout.components && layout.apiEndpoint} isMagnified>
        <ControlPlaneCard />
      </Card>
      {cardsOf(model.balancers, BalancerCard)}
      <Card rect={layout.provider} isMagnified>
        <ProviderCard />
      </Card>
      <Card rect={layout.curtain} isMagnified={spec.hosted}>
        {spec.hosted ? <CurtainCard /> : <FoldedMasters />}
      </Card>
      <FoldedTiers />
      {cardsOf(model.masters.filter(isMounted), MachineCard)}
      {cardsOf(model.etcd.filter(isMounted), MachineCard)}
      {!layout.rows && <WorkloadCards />}
      {layout.waiting.height > 0 && (
        <Card rect={layout.waiting} isMagnified>
          <WaitingCard />
        </Card>
      )}
      {model.workers.filter(isMounted).map((id) => (
        <Card key={id} rect={machines.get(id)}>
          <MachineCard id={id} isAmongWorkers detail={mounted.get(id)!} />
        </Card>
      ))}
      {layout.rows && <RowCards />}
      <AddWorkerButton />
      <DiskCards mounted={mounted} />
      {[...services.keys()].filter(isMounted).map((key) => (
        <Card key={key} rect={services.get(key)} isMagnified>
          {key.startsWith('/') ? (
            <EntryPointCard path={key} />
          ) : key === model.dns ? (
            <DnsCard id={key} />
          ) : (
            <ServiceCard id={key} />
          )}
        </Card>
      ))}
    </>
  )
}
