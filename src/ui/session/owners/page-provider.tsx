import { type ReactNode, useSyncExternalStore } from 'react'
import { PageContext, SessionContext } from './contexts'
import type { Page } from './page'

interface Props {
  readonly page: Page
  readonly children: ReactNode
}

/** Gives components a page that has a run, and the session that it shows. */
export function PageProvider({ page, children }: Props) {
  const shown = useSyncExternalStore(page.subscribe, () => page.shown)
  return (
    <PageContext value={page}>
      <SessionContext value={shown}>{children}</SessionContext>
    </PageContext>
  )
}
