import { supports } from '../capabilities'
import { useRun, useSession } from '../owners/contexts'
import type { Session } from '../owners/session'
import { lessonTabStore } from '../teaching/lesson-tab'
import { hidesExplanations, spoilersOf, spoilersStore } from '../teaching/spoilers'

/** Whether the page offers remedies. Lessons, exercises, earlier moments and real clusters have none. */
export function hasRemedies(session: Session): boolean {
  const { page } = session
  const isTaught = lessonTabStore(page).getState().isOpen || hidesExplanations(spoilersOf(page))
  return supports(session, 'terminal') && !isTaught && !page.run.isRewind
}

export function useHasRemedies(): boolean {
  lessonTabStore.use((state) => state.isOpen)
  spoilersStore.use(hidesExplanations)
  useRun((run) => run.isRewind)
  return hasRemedies(useSession())
}
