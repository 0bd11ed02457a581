import { lessonTabStore } from './lesson-tab'
import type { Session } from './session'

/** Whether the cluster belongs to a lesson, whose text expects the stage that its author saw. */
export const isLessonRun = ({ page, lab }: Session): boolean =>
  lessonTabStore(page).getState().isOpen || lab.get()?.steps !== undefined
