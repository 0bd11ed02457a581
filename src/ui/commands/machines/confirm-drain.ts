import { viewsOf } from '../../kinds/cluster/views'
import { supports } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import { setDialog } from '../dialog-state'
import { drain, drainPlan } from './drain'

/**
 * Drains a node. Asks for confirmation first if the node has pods without a controller, which would
 * be lost. The review of a write to a real cluster names those pods itself.
 */
export function confirmAndDrain(session: Session, node: string): void {
  const { unmanaged } = drainPlan(viewsOf(session).podsByNode.get().get(node) ?? [])
  const run = () => void drain(session, node)
  if (unmanaged.length === 0 || !supports(session, 'directWrites')) {
    run()
    return
  }
  const names = unmanaged.map((pod) => pod.metadata.name)
  const nameList =
    names.length > 3
      ? `${names.slice(0, 3).join(', ')} and ${names.length - 3} more`
      : names.join(', ')
  const isOne = names.length === 1
  const consequence = isOne ? 'has no controller, so it' : 'have no controller, so they'
  setDialog(session.page, {
    kind: 'confirm',
    title: `Drain ${node}?`,
    text: `${nameList} ${consequence} won't be recreated on another node. Draining deletes ${isOne ? 'it' : 'them'}, like kubectl drain --force.`,
    submitLabel: 'Drain and delete',
    run,
  })
}
