// In a small window, the lesson's sheet and the panels take turns in the place below the stage.
import { closeConnectionTest } from '../../commands/connection-test'
import { shellStore } from '../../commands/shell/shell-state'
import type { Page } from '../../session/owners/page'
import { storyStore } from '../../session/teaching/story-state'
import {
  type Panel,
  panelOrderStore,
  raisePanel,
  removePanel,
} from '../../session/view/panel-order'
import { select } from '../../session/view/ui-state'
import { viewStore } from '../../session/view/view-settings'

export function useIsSheetUp(): boolean {
  return panelOrderStore.use(({ order }) => order.at(-1) === 'lesson')
}

export function setSheetUp(page: Page, isUp: boolean): void {
  if (isUp) raisePanel(page, 'lesson')
  else removePanel(page, 'lesson')
}

/** Closes the other panels whenever one comes to the front. Returns the function that stops this. */
export function keepOnePanel(page: Page): () => void {
  closePanelsExcept(page, panelOrderStore(page).getState().order.at(-1))
  return panelOrderStore(page).subscribe(({ order }) => closePanelsExcept(page, order.at(-1)))
}

function closePanelsExcept(page: Page, front: Panel | undefined): void {
  viewStore(page).setState({ feedOpen: false })
  if (front !== 'terminal') shellStore(page.shown).getState().hide()
  if (front !== 'manifest') viewStore(page).setState({ editorOpen: false })
  if (front !== 'follow') storyStore(page).getState().close()
  if (front !== 'inspector') select(page, undefined)
  if (front !== 'connection') closeConnectionTest(page.shown)
}
