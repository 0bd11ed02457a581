import { createRoot } from 'react-dom/client'
import { type EngineClient, startEngine } from '#hosts/worker/client'
import { openBootSession } from '../session/moments/boot-session'
import { openSession } from '../session/open-session'
import type { Page } from '../session/owners/page'
import type { RunStart } from '../session/runs/run-start'
import { showRun } from '../session/runs/switch-run'
import { beginFirstVisit } from '../welcome/welcome-state'
import { App } from './app'
import { createPage } from './create-page'
import '../base/theme/theme.css'

export { preloadMachinesStage } from '../stage/arranged-stage'

/** Renders the page for an engine that is already running. */
export function renderPage(root: HTMLElement, start: RunStart, engine: EngineClient): void {
  const page = createPage({ startEngine })
  const { bootMoment } = start
  showRun(
    start,
    bootMoment ? openBootSession(page, engine, bootMoment) : openSession(page, engine, start),
  )
  if (start.isFirstVisit) beginFirstVisit(page.shown)
  renderApp(root, page)
}

export function renderApp(root: HTMLElement, page: Page): void {
  createRoot(root).render(<App page={page} />)
}
