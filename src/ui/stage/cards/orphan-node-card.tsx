import { shortMachineName } from '../../kinds/machine/names'
import { readyStatusOf } from '../../kinds/machine/state'
import { useSession } from '../../session/owners/contexts'
import { useObject } from '../../session/sources/hooks'
import { StageGroup } from '../stage-item'

/** The card of a Node whose machine no longer exists. The pods that are bound to the Node are drawn inside it. */
export function OrphanNodeCard({ id }: { readonly id: string }) {
  const node = useObject(useSession().cluster.nodes, id)
  if (!node) return null
  const status = readyStatusOf(node) === 'True' ? 'Ready' : 'NotReady'
  const sentence = `Node ${id} has no machine, and is ${status}. It stays until it is deleted.`
  return (
    <StageGroup
      subject={{ kind: 'machine', key: id }}
      aria-label={sentence}
      title={sentence}
      data-testid="orphan-node"
      data-object={`Node/${id}`}
      data-physical="none"
      className="card machine-card"
    >
      <div className="machine-head">
        <div className="fitting">
          <b className="machine-name">{shortMachineName(id)}</b>{' '}
          <span className="state-words machine-state" data-tone="red">
            No machine
          </span>{' '}
          <span className="state-words">API says {status}</span>
        </div>
      </div>
    </StageGroup>
  )
}
