// The time in which the page restores the cluster of a running exam, after a reload or from Learn.
import { pageStore } from '../../session/owners/stores'
import { lessonStore } from '../../session/teaching/open-lesson'
import { progressIn, updateLessonProgress } from '../progress'
import type { LessonIdentity, OpeningTask } from '../switch-run'
import { secondsLeft } from './sitting'

/** The seconds left on the paused timer. Undefined unless a running exam is being restored. */
export const pausedTimerStore = pageStore<{ readonly seconds?: number | undefined }>(() => ({}))

/** If the subject is a running exam, shows its screen and pauses its timer until the task ends. */
export function pauseExamWhileOpening(task: OpeningTask, { source, lesson }: LessonIdentity): void {
  const { page } = task
  const paused = progressIn(page, source.id).sitting
  if (!lesson.exam || !paused || paused.isOver) return
  let pausedAtMs = Date.now()
  const recordPause = () => {
    const elapsedMs = Math.max(0, Date.now() - pausedAtMs)
    pausedAtMs += elapsedMs
    updateLessonProgress(page, source.id, ({ sitting }) => ({
      sitting: sitting && { ...sitting, pausedMs: (sitting.pausedMs ?? 0) + elapsedMs },
    }))
  }
  pausedTimerStore(page).setState({ seconds: secondsLeft(lesson, paused) })
  lessonStore(page).setState({ restoring: 'exam' })
  addEventListener('pagehide', recordPause, { signal: page.ended })
  const unsubscribe = lessonStore(page).subscribe(({ opening }) => {
    if (opening?.cancel === task.cancel) return
    unsubscribe()
    removeEventListener('pagehide', recordPause)
    recordPause()
    pausedTimerStore(page).setState({ seconds: undefined })
  })
}
