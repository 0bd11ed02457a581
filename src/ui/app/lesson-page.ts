// The page's start from a lesson's or workshop's link, or a SCORM package. The cluster is set up while it renders.
import { startEngine, startEngineLater } from '#hosts/worker/client'
import type { TakeEngine } from '../lessons/homework/early-engine'
import { openLessonLink } from '../lessons/homework/open-link'
import { openSession } from '../session/open-session'
import type { Page } from '../session/owners/page'
import { postponedRunStore } from '../session/runs/postponed-run'
import type { RunStart } from '../session/runs/run-start'
import { openRunSession, showRun } from '../session/runs/switch-run'
import { engineNameFor, resolveRunStart } from '../session/runs/tab-run'
import { createPage } from './create-page'
import { renderApp } from './page'
import { takeLessonLink } from './share/lesson-inputs'
import { preloadLessonPanels } from './workspace'

interface Options {
  readonly takeEngine?: TakeEngine
  readonly engineName?: string
  /** Opens the lesson. The default is the one in the URL fragment. */
  open?(page: Page): Promise<void>
}

/** The tab's own run starts only if the lesson continues in it, or doesn't open. */
export async function renderLessonPage(
  root: HTMLElement,
  { takeEngine, engineName, open = openFragment }: Options,
): Promise<void> {
  const page = createPage({ startEngine })
  const start = await resolveRunStart()
  let resolve: () => void
  const isNeeded = new Promise<void>((done) => {
    resolve = done
  })
  const startOwnRun = () => {
    postponedRunStore(page).setState({}, true)
    takeEngine?.()
    resolve()
  }
  const openFirstRun = (next: RunStart) => {
    const engine = takeEngine?.(next.past?.time ? undefined : next.spec)
    if (!engine) return openRunSession(page, next)
    engineNameFor(next.id, engineName)
    return openSession(page, engine, next)
  }
  const options = () => ({ ...start, name: engineNameFor(start.id) })
  const session = openSession(page, startEngineLater(start.spec, options, isNeeded), start)
  postponedRunStore(page).setState({ session, startOwnRun, openFirstRun })
  showRun(start, session)
  const panels = preloadLessonPanels(location.hash.startsWith('#workshop='))
  const opened = open(page)
  await panels
  renderApp(root, page)
  await opened
  startOwnRun()
}

function openFragment(page: Page): Promise<void> {
  return takeLessonLink(page, (hash) => openLessonLink(page, hash))
}
