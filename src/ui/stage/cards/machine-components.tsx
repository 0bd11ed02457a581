import './components.css'
import type { MachineState } from '#engine/lab/state'
import type { ComponentId } from '../../kinds/machine/component-catalog'
import type { ComponentStatus } from '../../kinds/machine/components'
import { etcdStatus, nodeComponentStatus } from '../../kinds/machine/components'
import { useComponents, useDeposed, useEtcd } from '../../marks/machine-hooks'
import { hidesMachineFaults, spoilersStore } from '../../session/teaching/spoilers'
import { WORKER_COMPONENTS } from '../layout/component-slots'
import type { ComponentRows } from '../layout/tier'
import { useStageContext } from '../stage-context'
import { ComponentChip } from './component-chip'

interface Props {
  readonly machine: MachineState
  readonly rows: ComponentRows
  /** True if the card has no room for the components' names. */
  readonly hasDots: boolean
}

/** The components of a machine, in the rows that the layout has given them. */
export function MachineComponents({ machine, rows, hasDots }: Props) {
  const control = useComponents(machine)
  const etcd = useEtcd(machine.id)
  const isDeposed = useDeposed(etcd)
  const hidesFaults = spoilersStore.use(hidesMachineFaults)
  // With a single master there are no standby instances, so its components aren't marked as leaders.
  const marksLeaders = useStageContext().layout.workerMasters?.length !== 1
  const member = machine.power === 'on' && etcd?.role !== 'down' ? etcd : undefined
  const statusOf = (id: ComponentId): ComponentStatus | undefined => {
    if (WORKER_COMPONENTS.includes(id))
      return hidesFaults ? undefined : nodeComponentStatus(machine, id)
    if (machine.role === 'etcd') return etcdStatus(member, isDeposed)
    const status = control.find(({ name }) => name === id)
    return status && !marksLeaders ? { ...status, active: false } : status
  }
  const isFailing = (id: ComponentId) => machine.power === 'on' && statusOf(id)?.state === 'down'
  return (
    <div
      className="components"
      data-dots={hasDots || undefined}
      data-failing={rows.flat().some(isFailing) || undefined}
    >
      {rows.map((ids) => (
        <div key={ids.join()} className="component-row" data-count={ids.length}>
          {ids.map((id) => {
            const status = statusOf(id)
            const hasCrown = marksLeaders && id === 'etcd' && member?.role === 'leader'
            return (
              status && (
                <ComponentChip
                  key={id}
                  machine={machine.id}
                  id={id}
                  status={status}
                  hasCrown={hasCrown}
                />
              )
            )
          })}
        </div>
      ))}
    </div>
  )
}
