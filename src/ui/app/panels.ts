// Decides which panels are shown, and toggles those that have a button.

import { small } from '../base/window-width'
import { closeConnectionTest, openConnectionTest } from '../commands/connection-test'
import { shellStore } from '../commands/shell/shell-state'
import { usePage } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { storyStore } from '../session/teaching/story-state'
import {
  type Panel,
  panelOrderStore,
  raisePanel,
  removePanel,
  showManifest,
} from '../session/view/panel-order'
import { presenterStore } from '../session/view/presenter-mode'
import { select, uiStore } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { connectionTestStore } from '../session/work/connection-test'

/**
 * Returns the open panels, the latest last. In presenter mode, the manifest counts only once the
 * user has opened it there.
 */
function openPanels(page: Page): readonly Panel[] {
  const { order } = panelOrderStore(page).getState()
  const isPresenting = presenterStore(page).getState().on
  const isManifestWanted = !isPresenting || order.includes('manifest')
  const hasSlides = isPresenting && !lessonTabStore(page).getState().examView
  const isOpen: { readonly [panel in Panel]: boolean } = {
    manifest: viewStore(page).getState().editorOpen && isManifestWanted,
    // Presenter mode and a small window show the lesson at the bottom of the page instead.
    lesson: lessonTabStore(page).getState().isOpen && !hasSlides && !small.matches(),
    follow: storyStore(page).getState().request !== undefined,
    terminal: shellStore(page.shown).getState().isOpen,
    inspector:
      uiStore(page.run).getState().selection !== undefined ||
      connectionTestStore(page.shown).getState().isOpen,
  }
  return (Object.keys(isOpen) as Panel[])
    .filter((panel) => isOpen[panel])
    .sort((a, b) => order.indexOf(a) - order.indexOf(b))
}

/** Returns the open panels like `openPanels`, and renders the component again when they change. */
export function useOpenPanels(): readonly Panel[] {
  const page = usePage()
  panelOrderStore.use((state) => state.order)
  presenterStore.use((state) => state.on)
  viewStore.use((state) => state.editorOpen)
  lessonTabStore.use((state) => state.examView ?? state.isOpen)
  small.use()
  storyStore.use((state) => state.request !== undefined)
  shellStore.use((state) => state.isOpen)
  uiStore.use((state) => state.selection !== undefined)
  connectionTestStore.use((state) => state.isOpen)
  return openPanels(page)
}

/** The tab in front of the left panel: the lesson, the manifest or Follow. Undefined if none is open. */
export function frontTab(open: readonly Panel[]): Panel | undefined {
  return open.findLast((panel) => panel !== 'terminal' && panel !== 'inspector')
}

/** Whether a panel is open and in front. In presenter mode, all panels share one place. */
export function isPanelShown(
  page: Page,
  panel: Panel,
  open: readonly Panel[] = openPanels(page),
): boolean {
  if (presenterStore(page).getState().on) return open.at(-1) === panel
  if (panel === 'terminal' || panel === 'inspector') return open.includes(panel)
  return frontTab(open) === panel
}

/** Gives the stage its full width back in presenter mode. An open story stays. */
function closePresenterPanels(page: Page): void {
  removePanel(page, 'manifest')
  shellStore(page.shown).getState().hide()
  select(page, undefined)
  closeConnectionTest(page.shown)
}

export function toggleManifest(page: Page): void {
  if (!isPanelShown(page, 'manifest')) showManifest(page)
  else if (presenterStore(page).getState().on) closePresenterPanels(page)
  else viewStore(page).getState().set({ editorOpen: false })
}

export function toggleTerminal(page: Page): void {
  const { isOpen, toggle } = shellStore(page.shown).getState()
  if (!isOpen || !presenterStore(page).getState().on) toggle()
  else if (isPanelShown(page, 'terminal')) closePresenterPanels(page)
  else raisePanel(page, 'terminal')
}

export function isConnectionTestShown(page: Page, open?: readonly Panel[]): boolean {
  return (
    isPanelShown(page, 'inspector', open) && uiStore(page.run).getState().selection === undefined
  )
}

export function toggleConnectionTest(page: Page): void {
  if (!isConnectionTestShown(page)) openConnectionTest(page.shown)
  else if (presenterStore(page).getState().on) closePresenterPanels(page)
  else closeConnectionTest(page.shown)
}
