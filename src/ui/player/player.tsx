import '../base/theme/theme.css'
import './player.css'
import type { ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import { Announcer } from '../base/announcer'
import { ErrorBoundary } from '../base/error-boundary'
import { usePresenter, usePresenterAttribute } from '../base/presenter-mode'
import { useThemeAttribute } from '../base/theme/theme'
import { useThemeChoice } from '../base/theme/theme-choice'
import type { Address } from './address'
import { leaveScrollingToHost } from './host-scrolling'

/** Presenter mode's type, 1.5 times as large, leaves such a window the room of 800 × 450. */
const LARGE_WINDOW = '(min-width: 1200px) and (min-height: 675px)'

export async function renderPlayer(
  root: HTMLElement,
  { theme }: Address,
  start: () => Promise<ReactNode>,
): Promise<void> {
  if (theme) useThemeChoice.setState({ theme })
  const large = matchMedia(LARGE_WINDOW)
  usePresenter.setState({ on: large.matches })
  large.addEventListener('change', () => usePresenter.setState({ on: large.matches }))
  leaveScrollingToHost()
  const content = await start()
  createRoot(root).render(<Player>{content}</Player>)
}

function Player({ children }: { readonly children: ReactNode }) {
  useThemeAttribute()
  usePresenterAttribute()
  return (
    <main className="player">
      <ErrorBoundary what="The player">{children}</ErrorBoundary>
      <Announcer />
    </main>
  )
}
