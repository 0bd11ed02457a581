// In a small window, the lesson's sheet and the panels take turns in the place below the stage.
import { closeConnectionTest } from '../../commands/connection-test'
import { useShell } from '../../commands/shell/shell-state'
import { type Panel, raisePanel, removePanel, usePanelOrder } from '../../session/panel-order'
import { useStory } from '../../session/story-state'
import { useUi } from '../../session/ui-state'
import { useView } from '../../session/view-settings'

export function useIsSheetUp(): boolean {
  return usePanelOrder(({ order }) => order.at(-1) === 'lesson')
}

export function setSheetUp(isUp: boolean): void {
  if (isUp) raisePanel('lesson')
  else removePanel('lesson')
}

/** Closes the other panels whenever one comes to the front. Returns the function that stops this. */
export function keepOnePanel(): () => void {
  closePanelsExcept(usePanelOrder.getState().order.at(-1))
  return usePanelOrder.subscribe(({ order }) => closePanelsExcept(order.at(-1)))
}

function closePanelsExcept(front: Panel | undefined): void {
  useView.setState({ feedOpen: false })
  if (front !== 'terminal') useShell.getState().hide()
  if (front !== 'manifest') useView.setState({ editorOpen: false })
  if (front !== 'follow') useStory.getState().close()
  if (front !== 'inspector') {
    useUi.getState().select(undefined)
    closeConnectionTest()
  }
}
