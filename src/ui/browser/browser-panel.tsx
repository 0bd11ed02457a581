import './browser.css'
import { useCallback, useEffect, useLayoutEffect, useRef } from 'react'
import type { Navigation } from '#engine/lab/traffic/web-page'
import { isTextInput } from '../base/input/shortcut-handler'
import { openPage } from '../commands/browser/browser-commands'
import { useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'
import { browserPanelStore } from '../session/view/browser-state'
import { raisePanel } from '../session/view/panel-order'
import { BrowserFoot } from './browser-foot'
import { BrowserToolbar } from './browser-toolbar'
import { ErrorPage } from './error-page'
import { PageView } from './frame/page-view'
import { LoginForm } from './login-form'

/** The web browser of the user's simulated computer. The engine loads its pages. */
export default function BrowserPanel({ isShown }: { readonly isShown: boolean }) {
  const session = useSession()
  const browser = useLab((state) => state?.browser, [])
  const page = useLab((state) => state?.webPage, [])
  const isExplained = !spoilersStore.use(hidesExplanations)
  const panel = usePanelFocus(browser?.openCount, isShown)
  const navigate = useCallback((to: Navigation) => openPage(session, to), [session])
  if (!browser) return null
  const load = browser.loads.at(-1)
  const status = load?.status
  return (
    <section
      ref={panel}
      tabIndex={-1}
      hidden={!isShown}
      className="panel browser-panel enlarged text-[13px] outline-none"
      aria-label="Browser"
      data-testid="browser"
      data-status={typeof status === 'string' ? 'error' : status}
      data-pod={isExplained ? load?.responder?.pod.split('/')[1] : undefined}
    >
      <BrowserToolbar browser={browser} />
      <div className="flex min-h-0 flex-1 flex-col border-y border-line bg-stage">
        {load?.needsLogin && <LoginForm url={browser.url} onNavigate={navigate} />}
        {load && typeof status === 'string' && <ErrorPage error={status} load={load} />}
        {page && <PageView page={page} onNavigate={navigate} />}
      </div>
      {isShown && <BrowserFoot browser={browser} isExplained={isExplained} />}
    </section>
  )
}

/** Brings the panel to the front with each opened page. It takes the focus unless a program opened that. */
function usePanelFocus(openCount: number | undefined, isShown: boolean) {
  const session = useSession()
  const panel = useRef<HTMLElement>(null)
  const returnTo = useRef(document.activeElement)
  useEffect(() => {
    if (openCount) raisePanel(session.page, 'browser')
  }, [session.page, openCount])
  useEffect(() => {
    const { opener } = browserPanelStore(session).getState()
    if (!openCount || !isShown || opener === undefined) return
    browserPanelStore(session).setState({ opener: undefined })
    returnTo.current = opener
    // The user may have started typing elsewhere while the panel or its page was loading.
    const { activeElement } = document
    if (activeElement === opener || !isTextInput(activeElement)) panel.current?.focus()
  }, [session, openCount, isShown])
  useLayoutEffect(
    () => () => {
      if (!panel.current?.contains(document.activeElement)) return
      const opener = returnTo.current
      const isUsable = opener?.isConnected && opener !== document.body
      const target = isUsable ? opener : document.querySelector('.stage-panel button')
      if (target instanceof HTMLElement) target.focus()
    },
    [],
  )
  return panel
}
