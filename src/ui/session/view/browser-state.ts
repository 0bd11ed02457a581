import type { BrowserState } from '#engine/lab/traffic/browser'
import { pageStore, perSession, sessionStore } from '../owners/stores'
import { derive } from '../sources/derive'

export const browserSizeStore = pageStore(() => ({ isEnlarged: false }))

interface BrowserPanelState {
  /** The browser's `openCount` when the user closed it. An earlier moment's browser can only be hidden. */
  readonly closedAt?: BrowserState['openCount']
  /** The control that opened the panel, which gets the focus back. Undefined if a program did. */
  readonly opener?: Element | null | undefined
}

export const browserPanelStore = sessionStore<BrowserPanelState>(() => ({}))

/** The browser is part of the run, so it is open again after a reload, and in an earlier moment. */
export const isBrowserOpenOf = perSession((session) => {
  const panel = browserPanelStore(session)
  return derive([session.lab, panel], () => {
    const browser = session.lab.get()?.browser
    return browser !== undefined && browser.openCount !== panel.getState().closedAt
  })
})
