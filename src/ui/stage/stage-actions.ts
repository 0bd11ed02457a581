import { inGroup, type PageAction } from '../commands/action'
import type { Session } from '../session/owners/session'
import { curtainStore } from '../session/view/curtain-state'
import { directionStore, stageView } from '../session/view/direction-state'
import { xrayStore } from '../session/view/xray-state'
import { focusToggle } from './focus/focus-button'
import { pictureActions } from './picture/picture-actions'

/**
 * Returns the page actions that control the stage's viewport and the X-ray. The stage binds their
 * keyboard shortcuts itself.
 */
export function stageActions(session: Session): readonly PageAction[] {
  const { page } = session
  const showsMachines = stageView(page) === 'machines'
  const disabled = stageView(page) === 'tables' ? 'Not in the tables' : undefined
  const machinesOnly = showsMachines ? undefined : 'Only in the Machines view'
  const { on, toggle } = xrayStore(session).getState()
  const currentFocus = () => focusToggle(directionStore(page).getState())
  return inGroup('Stage', [
    {
      id: 'show-everything',
      label: currentFocus()?.label ?? 'Show everything',
      help: 'Show everything, or focus on the step',
      keys: 'v',
      binding: 'v',
      disabled: currentFocus() ? undefined : 'Nothing is in focus',
      run: () => currentFocus()?.run(page),
    },
    { id: 'fit', label: 'Show the whole stage', keys: '0', disabled, run: () => page.stage?.fit() },
    { id: 'zoom-in', label: 'Zoom in', keys: '+', disabled, run: () => page.stage?.zoomIn() },
    { id: 'zoom-out', label: 'Zoom out', keys: '-', disabled, run: () => page.stage?.zoomOut() },
    {
      id: 'minimap',
      label: 'Show or hide the minimap',
      disabled: machinesOnly,
      run: () => page.stage?.toggleMinimap(),
    },
    {
      id: 'follow',
      label: 'Follow the selection',
      keys: 'f',
      disabled,
      run: () => page.stage?.toggleFollow(),
    },
    {
      id: 'xray',
      label: on ? 'Turn X-ray off' : 'X-ray: show what machines really do',
      help: 'X-ray: show what machines really do',
      keys: 'x',
      needs: 'xray',
      disabled: machinesOnly,
      run: toggle,
    },
    ...pictureActions(session),
    ...(session.spec.hosted ? [curtainAction(session, machinesOnly)] : []),
  ])
}

/** The action that shows or hides provider-hosted masters, which are hidden by default. */
function curtainAction(session: Session, disabled: string | undefined): Omit<PageAction, 'group'> {
  const { isOpen, toggle } = curtainStore(session).getState()
  const label = isOpen ? 'Hide the masters' : 'Look behind the curtain: show the masters'
  return { id: 'curtain', label, disabled, run: toggle }
}
