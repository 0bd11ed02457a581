import { useEtcd } from '../../marks/machine-hooks'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { useStageContext } from '../stage-context'
import { NO_QUORUM, planeLabelsOf } from './plane-labels'

/** A narrower card has the sign below its name. */
const ONE_LINE_WIDTH = 240

/** Reports a lost quorum on each of etcd's machines, in a layout without the control plane's label. */
export function QuorumSign({ id }: { readonly id: string }) {
  const { controlLabel, workerMasters, machines } = useStageContext().layout
  const { name, note } = useValue(planeLabelsOf(useSession())).control
  // A single master among the workers shows that it is off, or that its etcd is down.
  const isNeeded = workerMasters ? workerMasters.length > 1 : controlLabel.height <= 0
  if (!useEtcd(id) || !isNeeded || name !== NO_QUORUM) return null
  const isBelow = machines.get(id)!.width < ONE_LINE_WIDTH
  return (
    <b className="quorum-sign" data-testid="quorum-sign" data-below={isBelow} title={note}>
      {name}
    </b>
  )
}
