import '../base/theme/theme.css'
import './player.css'
import type { ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import type { StartEngine } from '#hosts/worker/client'
import { ErrorBoundary } from '../base/loading/error-boundary'
import { PageContext } from '../session/owners/contexts'
import { Page } from '../session/owners/page'
import { Announcer } from '../session/view/announcer'
import { presenterStore, usePresenterAttribute } from '../session/view/presenter-mode'
import { useThemeAttribute } from '../session/view/theme'
import { themeChoiceStore } from '../session/view/theme-choice'
import type { PlayerAddress } from './address'
import { leaveScrollingToHost } from './host-scrolling'

/** Presenter mode's type, 1.5 times as large, leaves such a window the room of 800 × 450. */
const LARGE_WINDOW = '(min-width: 1200px) and (min-height: 675px)'

/** What the player plays: a lesson or a run. */
export interface Content {
  readonly startEngine: StartEngine
  start(page: Page): Promise<ReactNode>
}

export async function renderPlayer(
  root: HTMLElement,
  { theme }: PlayerAddress,
  { startEngine, start }: Content,
): Promise<void> {
  const page = new Page({ startEngine, isPlayer: true })
  if (theme) themeChoiceStore(page).setState({ theme })
  const large = matchMedia(LARGE_WINDOW)
  presenterStore(page).setState({ on: large.matches })
  large.addEventListener('change', () => presenterStore(page).setState({ on: large.matches }))
  leaveScrollingToHost()
  const content = await start(page)
  createRoot(root).render(
    <PageContext value={page}>
      <Player>{content}</Player>
    </PageContext>,
  )
}

function Player({ children }: { readonly children: ReactNode }) {
  useThemeAttribute()
  usePresenterAttribute()
  return (
    <main className="panel player">
      <ErrorBoundary what="The player">{children}</ErrorBoundary>
      <Announcer />
    </main>
  )
}
