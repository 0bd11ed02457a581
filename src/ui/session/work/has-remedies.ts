import { supports } from '../capabilities'
import { useRun, useSession } from '../owners/contexts'
import { lessonTabStore } from '../teaching/lesson-tab'
import { hidesExplanations, spoilersStore } from '../teaching/spoilers'

/** Whether the page offers remedies. Lessons, exercises, earlier moments and real clusters have none. */
export function useHasRemedies(): boolean {
  const isSimulated = supports(useSession(), 'terminal')
  const isLesson = lessonTabStore.use((state) => state.isOpen)
  const isExercise = spoilersStore.use(hidesExplanations)
  const isPast = useRun((run) => run.isRewind)
  return isSimulated && !isLesson && !isExercise && !isPast
}
