import { Bird } from 'lucide-react'
import { splitKey } from '#engine/api/object'
import type { ObjectAction } from '../../../ui/commands/action'
import { inNamespace, kubectl } from '../../../ui/commands/kubectl'
import { notifyDone } from '../../../ui/commands/undo-history'
import type { Session } from '../../../ui/session/owners/session'

export function canaryAction(session: Session, key: string): ObjectAction {
  const { namespace, name } = splitKey(key)
  const label = (change: string) =>
    kubectl(session, ['label', 'pod', name, change, ...inNamespace(namespace)])
  return {
    id: 'mark-canary',
    label: 'Mark as canary',
    icon: Bird,
    section: 'pod',
    async run() {
      if (!(await label('track=canary'))) return
      const undo = { undoes: `unmark ${name}`, undo: async () => void (await label('track-')) }
      notifyDone(session, { text: `Marked ${name} as canary.`, undo })
    },
  }
}
