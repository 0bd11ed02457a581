import { useShell } from '../commands/shell/shell-state'
import { useUndoHistory } from '../commands/undo-history'
import { useConnectionTest } from '../session/connection-test'
import { useLessonTab } from '../session/lesson-tab'
import { useStory } from '../session/story-state'
import { useUi } from '../session/ui-state'
import { tourSteps } from './steps'
import { useTour } from './tour-state'

const FOLLOW_STEP = tourSteps.length - 1
/** The row of Follow at which the tour ends, because the user has found Next. */
const LAST_GUIDED_ROW = 3

/**
 * Moves the tour on when the user has done what a step asks for, and closes it when the user starts
 * something else. Returns the function that stops this.
 */
export function trackTourProgress(): () => void {
  const { step, goTo, close } = useTour.getState()
  const isFollowing = () => useStory.getState().request?.question === 'follow'
  const giveWay = () => close(isFollowing())
  goTo(isFollowing() ? FOLLOW_STEP : Math.min(step, FOLLOW_STEP - 1))
  const unsubscribes = [
    useStory.subscribe(({ request, arrow }, before) => {
      if (!request && !before.request) return
      if (!isFollowing() || (arrow?.number ?? 0) >= LAST_GUIDED_ROW) close(true)
      else goTo(FOLLOW_STEP)
    }),
    useUi.subscribe(({ selection, menu }, before) => {
      if ((selection && selection !== before.selection) || (menu && !before.menu)) giveWay()
    }),
    useUndoHistory.subscribe(({ actions }, before) => {
      if (actions.length > before.actions.length && !isFollowing()) giveWay()
    }),
    useLessonTab.subscribe(({ isOpen }) => isOpen && giveWay()),
    useShell.subscribe(({ isOpen }, before) => isOpen && !before.isOpen && giveWay()),
    useConnectionTest.subscribe(({ isOpen }, before) => isOpen && !before.isOpen && giveWay()),
  ]
  return () => {
    for (const unsubscribe of unsubscribes) unsubscribe()
  }
}
