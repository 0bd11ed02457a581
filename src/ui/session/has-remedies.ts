import { supports } from './capabilities'
import { useLessonTab } from './lesson-tab'
import { useVisit } from './runs/visit'
import { useSession } from './session'
import { hidesExplanations, useSpoilers } from './spoilers'

/** Whether the page offers remedies. Lessons, exercises, earlier moments and real clusters have none. */
export function useHasRemedies(): boolean {
  const isSimulated = supports(useSession(), 'terminal')
  const isLesson = useLessonTab((state) => state.isOpen)
  const isExercise = useSpoilers(hidesExplanations)
  const isPast = useVisit((state) => state.moment !== undefined)
  return isSimulated && !isLesson && !isExercise && !isPast
}
