import { UserRound } from 'lucide-react'
import { partsOfPath } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { actAs, actingUserStore } from '../../session/work/acting-user'
import type { ObjectAction, PageAction } from '../action'
import { setDialog } from '../dialog-state'

export function actAsActions(session: Session): readonly Omit<PageAction, 'group'>[] {
  const { actingAs } = actingUserStore(session).getState()
  const keywords = 'impersonate user rbac permissions'
  const open = () => setDialog(session.page, { kind: 'act-as' })
  const stop = {
    id: 'act-as-admin',
    label: 'Act as the administrator',
    run: () => actAs(session, undefined),
  }
  return [{ id: 'act-as', label: 'Act as…', keywords, run: open }, ...(actingAs ? [stop] : [])]
}

/** Offers to act as the object at `path`, if it is a ServiceAccount. */
export function serviceAccountActions(session: Session, path: string): readonly ObjectAction[] {
  const { group, resource, namespace, name } = partsOfPath(path) ?? {}
  if (group !== '' || resource !== 'serviceaccounts') return []
  const run = () =>
    actAs(session, { user: `system:serviceaccount:${namespace}:${name}`, groups: [] })
  const label = `Act as ${name}`
  return [{ id: 'act-as', label, icon: UserRound, section: 'object', primary: true, run }]
}
