// How a component gets its owners. `PageProvider` supplies them.
import { createContext, useContext, useSyncExternalStore } from 'react'
import type { Page } from './page'
import type { Run } from './run'
import type { Session } from './session'

export const PageContext = createContext<Page | undefined>(undefined)
export const SessionContext = createContext<Session | undefined>(undefined)

export function usePage(): Page {
  const page = useContext(PageContext)
  if (!page) throw new Error('usePage outside a PageProvider')
  return page
}

/** Selects a value from the page's run, and renders the component again when it changes. */
export function useRun<T>(select: (run: Run) => T): T {
  const page = usePage()
  return useSyncExternalStore(page.subscribe, () => select(page.run))
}

/** The session on the stage, unless a nearer `SessionContext` supplies another. */
export function useSession(): Session {
  const session = useContext(SessionContext)
  if (!session) throw new Error('useSession outside a PageProvider')
  return session
}
