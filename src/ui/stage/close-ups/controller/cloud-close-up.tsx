import './controller-close-up.css'
import { usesCloudRoutes } from '#engine/lab/spec/spec'
import { providerSubject, providerView } from '../../../kinds/cluster/provider'
import { useProvider } from '../../../marks/provider-hooks'
import { useCapability } from '../../../session/capabilities'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useLab } from '../../../session/sources/hooks'
import { hiddenReason, spoilersStore } from '../../../session/teaching/spoilers'
import { openMenu } from '../../../session/view/ui-state'
import { ActiveOn } from '../leader-heading'
import { Empty, Heading, Status } from '../parts'
import { cloudLoops } from './cloud-loops'
import { LoopDiagram } from './loop-diagram'

export default function CloudCloseUp() {
  const { cluster, spec } = useSession()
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
  const needsRoutes = usesCloudRoutes(spec)
  return (
    <div className="grid min-h-full grid-cols-1 grid-rows-[1fr_auto] gap-1">
      <Heading cards={[providerSubject]}>
        <ActiveOn machine={leader?.machine} />
        {provider.api !== 'ok' && (
          <Status tone={tone}>
            <span className="cu-aside">provider's </span>API is {word}
          </Status>
        )}
      </Heading>
      <div className="loops">
        {cloudLoops({ nodes, services, provider, etcdMachines, leader, needsRoutes }).map(
          (loop) => (
            <LoopDiagram key={loop.actor} loop={loop} />
          ),
        )}
      </div>
      <div className="flex items-center gap-2">
        <small className="flex-1 text-center">
          Disks have no loop here. CSI drivers create and attach them.
          {!needsRoutes && " This provider's network reaches pods without routes."}
        </small>
        {provider.routes.length > 0 && <DeleteRouteButton />}
      </div>
    </div>
  )
}

function DeleteRouteButton() {
  const { page } = useSession()
  if (!useCapability('faults')) return null
  return (
    <button
      type="button"
      className="btn cu-button"
      aria-haspopup="menu"
      onClick={({ currentTarget: opener }) => {
        const { left: x, bottom: y } = opener.getBoundingClientRect()
        openMenu(page, { subject: providerSubject, submenu: 'delete-route', x, y, opener })
      }}
    >
      Delete route
    </button>
  )
}
