import { type ReactNode, useContext } from 'react'
import { openBrowser } from '../commands/browser/browser-commands'
import { isSimulatedUrl } from '../commands/browser/simulated-url'
import { SessionContext } from '../session/owners/contexts'

interface Props {
  readonly url: string
  readonly children: ReactNode
  /** What to render if the URL isn't the simulation's, or the page has no browser. */
  readonly fallback?: ReactNode
}

/** Opens a URL of the simulation in its browser. It is no `a`, whose address a real browser could open. */
export function BrowserLink({ url, children, fallback = children }: Props) {
  const session = useContext(SessionContext)
  if (!session || !isSimulatedUrl(session, url)) return fallback
  return (
    <button
      type="button"
      className="link max-w-full wrap-anywhere"
      title="Open in browser"
      onClick={() => openBrowser(session, url)}
    >
      {children}
    </button>
  )
}
