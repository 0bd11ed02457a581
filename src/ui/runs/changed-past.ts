// Only a run's present is stored, so a reload drops what the user has changed in an earlier moment.
import type { ActionId } from '#engine/sim/actions'
import { perRun } from '../session/owners/stores'
import { rewindStore } from '../session/runs/rewind'
import { whatIfStore } from '../session/work/what-if'

/** Lets the browser ask before it drops such changes. Starts once for each run. */
export const guardChangedPast = perRun((run) => {
  let shown = run.present
  /** The latest action that the earlier moment shares with the present. */
  let sharedAction: ActionId = 0
  const isChanged = () =>
    shown !== run.present && (shown.lab.get()?.report?.action ?? 0) > sharedAction
  run.subscribe(() => {
    if (run.shown === shown) return
    const { latestAction = 0 } = run.shown.lab.get() ?? {}
    // Going back further may keep some of the changes.
    sharedAction = isChanged() ? Math.min(latestAction, sharedAction) : latestAction
    shown = run.shown
  })
  const warn = (event: Event) => {
    // The user can't continue from a student's cluster or from an experiment.
    const isOwn = !rewindStore(run).getState().isForeign && !whatIfStore(run).getState().watchedId
    if (isOwn && isChanged()) event.preventDefault()
  }
  addEventListener('beforeunload', warn, { signal: run.ended })
})
