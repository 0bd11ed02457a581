import { viewsOf } from '../kinds/cluster/views'
import type { Session } from '../session/session'
import { useActionDialog } from './dialog-state'
import { drain, drainPlan } from './drain'

/**
 * Drains a node. Asks for confirmation first if the node has pods without a controller, which would
 * be lost.
 */
export function drainAsking(session: Session, node: string): void {
  const { unmanaged } = drainPlan(viewsOf(session).podsByNode.get().get(node) ?? [])
  const run = () => void drain(session, node)
  if (unmanaged.length === 0) {
    run()
    return
  }
  const names = unmanaged.map((pod) => pod.metadata.name)
  const few =
    names.length > 3
      ? `${names.slice(0, 3).join(', ')} and ${names.length - 3} more`
      : names.join(', ')
  const isOne = names.length === 1
  const whose = isOne ? 'has no controller, so it' : 'have no controller, so they'
  useActionDialog.getState().ask({
    kind: 'confirm',
    title: `Drain ${node}?`,
    text: `${few} ${whose} won't be recreated on another node. Draining deletes ${isOne ? 'it' : 'them'}, like kubectl drain --force.`,
    verb: 'Drain and delete',
    run,
  })
}
