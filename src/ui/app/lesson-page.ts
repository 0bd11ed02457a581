// The page's start from a lesson link. The lesson's cluster is set up while the page renders.
import { startEngine, startEngineLater } from '../../hosts/engine/client'
import type { TakeEngine } from '../lessons/class/early-engine'
import { openLessonLink } from '../lessons/class/open-link'
import { useCurrentRun } from '../session/runs/current-run'
import { engineNameFor, type RunStart, resolveRunStart } from '../session/runs/tab-run'
import { openSession } from '../session/session'
import { renderPage } from './page'
import { takeLessonLink } from './share/lesson-inputs'
import { openRun } from './use-run'
import { preloadLessonPanels } from './workspace'

/** The tab's own run starts only if the lesson continues in it, or doesn't open. */
export async function renderLessonPage(
  root: HTMLElement,
  takeEngine: TakeEngine,
  engineName: string,
): Promise<void> {
  let resolve: () => void
  const isNeeded = new Promise<void>((done) => {
    resolve = done
  })
  const startOwnRun = () => {
    useCurrentRun.setState({ startOwnRun: undefined, openFirstRun: undefined })
    takeEngine()
    resolve()
  }
  const openFirstRun = (run: RunStart) => {
    const engine = takeEngine(run.past?.time ? undefined : run.spec)
    if (!engine) return openRun(run, startEngine)
    engineNameFor(run.id, engineName)
    return openSession(engine, run.spec, true)
  }
  useCurrentRun.setState({ startOwnRun, openFirstRun })
  const opened = takeLessonLink(openLessonLink)
  // The overlays register the editor tabs, in which the lesson opens its files.
  const [run] = await Promise.all([resolveRunStart(), import('./overlays'), preloadLessonPanels()])
  const options = () => ({ ...run, name: engineNameFor(run.id) })
  renderPage(root, run, startEngineLater(run.spec, options, isNeeded))
  await opened
  startOwnRun()
}
