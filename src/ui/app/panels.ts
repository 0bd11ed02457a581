// Decides which panels are shown, and toggles those that have a button.

import { DETAILS_BELOW_WIDTH_MIN, small } from '../base/window-width'
import { shellStore } from '../commands/shell/shell-state'
import { supported } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { perSession } from '../session/owners/stores'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { workshopProgressOf } from '../session/teaching/open-workshop'
import { isBrowserOpenOf } from '../session/view/browser-state'
import {
  isDrawer,
  type Panel,
  panelOrderStore,
  raisePanel,
  removePanel,
  showManifest,
} from '../session/view/panel-order'
import { presenterStore } from '../session/view/presenter-mode'
import { uiStore } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { TOOLS } from './window-layout/tools'

/** The open panels, the latest last. */
export const openPanelsOf = perSession((session) => {
  const { page } = session
  const stores = {
    order: panelOrderStore(page),
    presenter: presenterStore(page),
    view: viewStore(page),
    lesson: lessonTabStore(page),
    ui: uiStore(page.run),
    shell: shellStore(session),
    browser: isBrowserOpenOf(session),
  }
  const sources = [...Object.values(stores), ...TOOLS.map((tool) => tool.source(session)), small]
  return derive(sources, (): readonly Panel[] => {
    const { order } = stores.order.getState()
    const isPresenting = stores.presenter.getState().on
    const lesson = stores.lesson.getState()
    const { inspector, ...tools } = Object.fromEntries(
      supported(session, TOOLS).map((tool) => [tool.id, tool.isOpen(session)]),
    )
    const tabs = {
      // In presenter mode, the manifest counts only once the user has opened it there.
      manifest: stores.view.getState().editorOpen && (!isPresenting || order.includes('manifest')),
      // Presenter mode and a small window show a lesson at the bottom of the page, but not an example.
      lesson: lesson.isOpen
        ? page.isExample || (!(isPresenting && !lesson.examView) && !small.matches())
        : !!workshopProgressOf(page),
      ...tools,
    }
    // A selection alone never opens the side panel, because the stage would change its size.
    // In an example, it would cover the text.
    const hasRoom = Object.values(tabs).includes(true) && !small.matches() && !page.isExample
    const isOpen: { readonly [panel in Panel]?: boolean } = {
      ...tabs,
      inspector: inspector && (stores.ui.getState().wantsDetails || hasRoom),
      terminal: stores.shell.getState().isOpen,
      // A phone's lesson sheet needs the browser's place.
      browser:
        stores.browser.get() && !(small.matches() && lesson.isOpen && order.at(-1) === 'lesson'),
    }
    return (Object.keys(isOpen) as Panel[])
      .filter((panel) => isOpen[panel])
      .sort((a, b) => order.indexOf(a) - order.indexOf(b))
  })
})

export const useOpenPanels = (): readonly Panel[] => useValue(openPanelsOf(useSession()))

/** The lesson or the manifest, whichever was in front last. It decides the side panel's width. */
export const workTab = (open: readonly Panel[]) =>
  open.findLast((panel) => panel === 'lesson' || panel === 'manifest')

/** Whether Details stands below the lesson or the manifest, instead of being a tab. */
export const hasDetailsBelow = (page: Page, open: readonly Panel[]): boolean =>
  globalThis.innerWidth >= DETAILS_BELOW_WIDTH_MIN &&
  workTab(open) !== undefined &&
  !presenterStore(page).getState().on

/** The tab in front of the side panel. Undefined if none is open. */
export function frontTab(page: Page, open: readonly Panel[]): Panel | undefined {
  const front = open.findLast((panel) => !isDrawer(panel))
  return front === 'inspector' && hasDetailsBelow(page, open) ? workTab(open) : front
}

/**
 * Whether a panel is open and in front. In presenter mode, the tabs and the drawers share one place,
 * unless a workshop needs both.
 */
export function isPanelShown(
  page: Page,
  panel: Panel,
  open = openPanelsOf(page.shown).get(),
): boolean {
  const front = open.at(-1)
  // A phone has room for one drawer.
  if (small.matches() && panel === 'browser') return front === panel
  if (small.matches() && panel === 'terminal' && front === 'browser') return false
  const isPresenting = presenterStore(page).getState().on && !workshopProgressOf(page)
  if (isDrawer(panel)) return open.includes(panel) && (!isPresenting || isDrawer(front))
  return (isPresenting ? front : frontTab(page, open)) === panel
}

/** Gives the stage its full width back in presenter mode. The browser stays. */
function closePresenterPanels(page: Page): void {
  removePanel(page, 'manifest')
  shellStore(page.shown).getState().hide()
  for (const tool of TOOLS) if (!tool.staysForPresenter) tool.close?.(page.shown)
}

export function toggleManifest(page: Page): void {
  if (!isPanelShown(page, 'manifest')) showManifest(page)
  else if (presenterStore(page).getState().on) closePresenterPanels(page)
  else viewStore(page).getState().set({ editorOpen: false })
}

export function toggleTerminal(page: Page): void {
  const { isOpen, toggle } = shellStore(page.shown).getState()
  if (isOpen && !isPanelShown(page, 'terminal')) raisePanel(page, 'terminal')
  else if (isOpen && presenterStore(page).getState().on) closePresenterPanels(page)
  else toggle()
}

/** A lower window leaves the stage too little height between the terminal and the transcript. */
const TWO_DRAWERS_HEIGHT_MIN = 860

/** In a low window, opening the terminal or the transcript hides the other. Returns its cleanup. */
export function alternateDrawers(session: Session): () => void {
  const [shell, view] = [shellStore(session), viewStore(session.page)]
  const isLow = () =>
    innerHeight < TWO_DRAWERS_HEIGHT_MIN && !presenterStore(session.page).getState().on
  const stopShell = shell.subscribe(({ isOpen }, before) => {
    if (isOpen && !before.isOpen && isLow()) view.setState({ feedOpen: false })
  })
  const stopView = view.subscribe(({ feedOpen }, before) => {
    if (feedOpen && !before.feedOpen && isLow()) shell.getState().hide()
  })
  return () => {
    stopShell()
    stopView()
  }
}
