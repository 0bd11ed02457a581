// Replaces a page's run with another.

import { type ClusterSpec, renewSpec } from '#engine/lab/spec/spec'
import { randomUuid } from '../../base/random-uuid'
import { openSession } from '../open-session'
import type { Page } from '../owners/page'
import { Run } from '../owners/run'
import type { Session } from '../owners/session'
import { workshopStore } from '../teaching/open-workshop'
import { setExercise } from '../teaching/spoilers'
import { storyStore } from '../teaching/story-state'
import { restoreDirection } from '../view/direction-state'
import { flushRun } from './persist-run'
import type { RunStart } from './run-start'
import { claimNewRunId, engineNameFor, withHistorySkipped } from './tab-run'
import { restartedProgress } from './workshop-progress'

/** Starts a run's engine in the background. The caller closes the session, or passes it to `switchRun`. */
export function openRunSession(page: Page, start: RunStart): Session {
  const engine = page.startEngine(start.spec, { ...start, name: engineNameFor(start.id) })
  return openSession(page, engine, start)
}

/** Shows a page's first run, or the next one. */
export function showRun(start: RunStart, session: Session): void {
  const { page } = session
  storyStore(page).getState().close()
  setExercise(page, start.exerciseFrom)
  page.run = new Run(start, session)
  restoreDirection(page)
}

/** Stores and closes `run`, and shows the next. Of two requests to leave one run, only the first counts. */
export async function switchRun(run: Run, next: RunStart, opened?: Session): Promise<void> {
  const { page } = run
  await flushRun(page)
  if (run.ended.aborted) return opened?.close()
  run.close()
  showRun(next, opened ?? openRunSession(page, next))
  if (next.workshop) page.editor.refreshWorkshopTabs()
}

/** An open workshop continues in the new cluster. */
export async function restartRun(run: Run, spec: ClusterSpec): Promise<void> {
  const { progress } = workshopStore(run).getState()
  const workshop = progress && {
    ...restartedProgress(progress),
    startId: randomUuid(),
    earlierTabs: run.page.editor.tabVersions(),
  }
  await switchRun(run, { spec: renewSpec(spec), workshop, id: await claimNewRunId() })
}

/** Restores only the final state of a recorded run. */
export async function skipHistory(run: Run): Promise<void> {
  const workshop = workshopStore(run).getState().progress
  await switchRun(run, withHistorySkipped({ ...run.start, workshop, id: await claimNewRunId() }))
}
