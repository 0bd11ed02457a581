import type { BrowserButton } from '#engine/lab/traffic/browser'
import type { Navigation } from '#engine/lab/traffic/web-page'
import type { Session } from '../../session/owners/session'
import { browserPanelStore, browserSizeStore } from '../../session/view/browser-state'
import { uiStore } from '../../session/view/ui-state'
import { runLab } from '../lab'

export function openPage(session: Session, { url, form }: Navigation): void {
  void runLab(session, [{ type: 'openPage', url, ...(form !== undefined && { form }) }])
}

/** Makes the panel take the focus with its next page, from the control that the user has pressed. */
export function focusNextPage(session: Session): void {
  const opener = uiStore(session.page.run).getState().menu?.opener ?? document.activeElement
  browserPanelStore(session).setState({ opener })
}

/** Opens a page from a control outside the browser. */
export function openBrowser(session: Session, url: string): void {
  focusNextPage(session)
  openPage(session, { url })
}

export function pressBrowser(session: Session, button: BrowserButton): void {
  void runLab(session, [{ type: 'pressBrowser', button }])
}

export function closeBrowser(session: Session): void {
  browserPanelStore(session).setState({ closedAt: session.lab.get()?.browser?.openCount })
  browserSizeStore(session.page).setState({ isEnlarged: false })
  if (session === session.page.run.present) pressBrowser(session, 'close')
}
