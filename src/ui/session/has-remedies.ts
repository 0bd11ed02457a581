import { supports } from './capabilities'
import { useLessonTab } from './lesson-tab'
import { useRun, useSession } from './owners/contexts'
import { hidesExplanations, useSpoilers } from './spoilers'

/** Whether the page offers remedies. Lessons, exercises, earlier moments and real clusters have none. */
export function useHasRemedies(): boolean {
  const isSimulated = supports(useSession(), 'terminal')
  const isLesson = useLessonTab((state) => state.isOpen)
  const isExercise = useSpoilers(hidesExplanations)
  const isPast = useRun((run) => run.isVisit)
  return isSimulated && !isLesson && !isExercise && !isPast
}
