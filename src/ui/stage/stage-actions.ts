import { inGroup, type PageAction } from '../commands/action'
import { useCurtain } from '../session/curtain-state'
import { stageView } from '../session/direction-state'
import type { Session } from '../session/session'
import { stageCommands } from '../session/stage-commands'
import { useXray } from '../session/xray-state'
import { focusToggle } from './focus/focus-button'
import { pictureActions } from './picture/picture-actions'

/**
 * Returns the page actions that control the stage's viewport and the X-ray. The stage binds their
 * keyboard shortcuts itself.
 */
export function stageActions(session: Session): readonly PageAction[] {
  const showsMachines = stageView() === 'machines'
  const disabled = stageView() === 'tables' ? 'Not in the tables' : undefined
  const machinesOnly = showsMachines ? undefined : 'Only in the Machines view'
  const { on, toggle } = useXray.getState()
  const focus = focusToggle()
  return inGroup('Stage', [
    {
      id: 'show-everything',
      label: focus?.label ?? 'Show everything',
      help: 'Show everything, or focus on the step',
      keys: 'v',
      binding: 'v',
      disabled: focus ? undefined : 'Nothing is in focus',
      run: () => focusToggle()?.run(),
    },
    { id: 'fit', label: 'Show the whole stage', keys: '0', disabled, run: stageCommands.fit },
    { id: 'zoom-in', label: 'Zoom in', keys: '+', disabled, run: stageCommands.zoomIn },
    { id: 'zoom-out', label: 'Zoom out', keys: '-', disabled, run: stageCommands.zoomOut },
    {
      id: 'minimap',
      label: 'Show or hide the minimap',
      disabled: machinesOnly,
      run: stageCommands.toggleMinimap,
    },
    {
      id: 'follow',
      label: 'Follow the selection',
      keys: 'f',
      disabled,
      run: stageCommands.toggleFollow,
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
    ...(session.spec.hosted ? [curtainAction(machinesOnly)] : []),
  ])
}

/** The action that shows or hides provider-hosted masters, which are hidden by default. */
function curtainAction(disabled: string | undefined): Omit<PageAction, 'group'> {
  const { isOpen, toggle } = useCurtain.getState()
  const label = isOpen ? 'Hide the masters' : 'Look behind the curtain: show the masters'
  return { id: 'curtain', label, disabled, run: toggle }
}
