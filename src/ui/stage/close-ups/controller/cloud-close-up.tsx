import './controller-close-up.css'
import { providerSubject, providerView } from '../../../kinds/cluster/provider'
import { useProvider } from '../../../marks/provider-hooks'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useLab } from '../../../session/sources/hooks'
import { hiddenReason, spoilersStore } from '../../../session/teaching/spoilers'
import { ActiveOn } from '../leader-heading'
import { Empty, Heading, Status } from '../parts'
import { cloudLoops } from './cloud-loops'
import { LoopDiagram } from './loop-diagram'

export default function CloudCloseUp() {
  const { cluster } = useSession()
  const nodes = useAll(cluster.nodes)
  const services = useAll(cluster.services)
  const provider = useProvider()
  const leader = useLab(
    (lab) => lab?.leases.find(({ name }) => name === 'cloud-controller-manager'),
    [],
  )
  const etcdMachines = useLab(
    (lab) => lab?.machines.filter(({ role }) => role === 'etcd').map(({ id }) => id) ?? [],
    [],
  )
  const hidden = spoilersStore.use(hiddenReason)
  if (hidden || !provider) return <Empty>{hidden ?? "This cluster isn't in a cloud."}</Empty>
  const { tone, word } = providerView(provider)
  return (
    <div className="grid min-h-full grid-cols-1 grid-rows-[1fr_auto] gap-1">
      <Heading cards={[providerSubject]}>
        <ActiveOn machine={leader?.machine} />
        {provider.api !== 'ok' && <Status tone={tone}>provider's API is {word}</Status>}
      </Heading>
      <div className="loops">
        {cloudLoops({ nodes, services, provider, etcdMachines, leader }).map((loop) => (
          <LoopDiagram key={loop.actor} loop={loop} />
        ))}
      </div>
      <small className="text-center">
        Disks have no loop here. CSI drivers create and attach them.
      </small>
    </div>
  )
}
