import { Cable, CircleAlert, CircleDashed, Unlink } from 'lucide-react'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { isEmbedded } from '../../base/modes/embedded'
import { standInsOf } from '../../kinds/graph/calls'
import { idOf } from '../../kinds/graph/node-id'
import { callEdgeId } from '../../kinds/graph/relation-subject'
import { graphOf } from '../../kinds/graph/source'
import { supports } from '../../session/capabilities'
import type { CallEdit } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import type { ObjectAction } from '../action'
import { setDialog } from '../dialog-state'

/** Whether the cluster's stand-ins make calls, and the page has an editor to change them in. */
export const canEditCalls = (session: Session): boolean =>
  supports(session, 'xray') && session.spec.calls === true && !isEmbedded

export async function editCall(session: Session, edit: CallEdit): Promise<void> {
  await session.page.editor.editAnnotation(edit)
}

/** Opens the dialog for the workload with the ID `from`. `to` is the ID of the suggested Service. */
export function openAddCall(page: Page, from: string, to?: string): void {
  setDialog(page, { kind: 'add-call', from, to })
}

/** Offers Add a call for a stand-in, unless a controller writes its template. */
export function addCallActions(session: Session, workload: KubeObject): readonly ObjectAction[] {
  if (!canEditCalls(session) || controllerOf(workload) || standInsOf(workload).length === 0)
    return []
  const run = () => openAddCall(session.page, idOf(workload))
  return [
    { id: 'add-call', label: 'Add a call…', icon: Cable, section: 'scale', common: true, run },
  ]
}

/** The actions for the wire of a guessed or annotated call. Empty for any other wire. */
export function callActions(session: Session, wire: string): readonly ObjectAction[] {
  const id = callEdgeId(wire)
  if (!id || !canEditCalls(session)) return []
  const { nodes, edges } = graphOf(session).declared.get()
  const edge = edges.find((each) => each.id === id)
  if (!edge?.call || edge.afterApply === 'removed') return []
  const to = nodes.find((node) => node.id === edge.to)!
  const action = (change: CallEdit['change']) =>
    ({
      id: `call-${change}`,
      section: 'network',
      primary: true,
      run: () => void editCall(session, { from: edge.from, to, change }),
    }) as const
  const remove = { ...action('remove'), label: 'Remove call', icon: Unlink }
  if (edge.call.target.type === 'not simulated') return [remove]
  const isOptional = edge.afterApply ? edge.afterApply === 'optional' : edge.call.isOptional
  return isOptional
    ? [{ ...action('required'), label: 'Make required', icon: CircleAlert }, remove]
    : [{ ...action('optional'), label: 'Make optional', icon: CircleDashed }, remove]
}
