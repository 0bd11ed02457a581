import { UserRound } from 'lucide-react'
import { actAs, useActingUser } from '../../session/acting-user'
import { partsOfPath } from '../../session/object-path'
import type { ObjectAction, PageAction } from '../action'
import { useActionDialog } from '../dialog-state'

export function actAsActions(): readonly Omit<PageAction, 'group'>[] {
  const { actingAs } = useActingUser.getState()
  const keywords = 'impersonate user rbac permissions'
  const open = () => useActionDialog.getState().setDialog({ kind: 'act-as' })
  const stop = {
    id: 'act-as-admin',
    label: 'Act as the administrator',
    run: () => actAs(undefined),
  }
  return [{ id: 'act-as', label: 'Act as…', keywords, run: open }, ...(actingAs ? [stop] : [])]
}

/** Offers to act as the object at `path`, if it is a ServiceAccount. */
export function serviceAccountActions(path: string): readonly ObjectAction[] {
  const { group, resource, namespace, name } = partsOfPath(path) ?? {}
  if (group !== '' || resource !== 'serviceaccounts') return []
  const run = () => actAs({ user: `system:serviceaccount:${namespace}:${name}`, groups: [] })
  const label = `Act as ${name}`
  return [{ id: 'act-as', label, icon: UserRound, section: 'object', primary: true, run }]
}
