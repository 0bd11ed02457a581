import { supports } from '../capabilities'
import { useRun, useSession } from '../owners/contexts'
import { useLessonTab } from '../teaching/lesson-tab'
import { hidesExplanations, useSpoilers } from '../teaching/spoilers'

/** Whether the page offers remedies. Lessons, exercises, earlier moments and real clusters have none. */
export function useHasRemedies(): boolean {
  const isSimulated = supports(useSession(), 'terminal')
  const isLesson = useLessonTab((state) => state.isOpen)
  const isExercise = useSpoilers(hidesExplanations)
  const isPast = useRun((run) => run.isVisit)
  return isSimulated && !isLesson && !isExercise && !isPast
}
