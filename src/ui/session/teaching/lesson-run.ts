import type { Session } from '../owners/session'
import { lessonTabStore } from './lesson-tab'

/** Whether the cluster belongs to a lesson, whose text expects the stage that its author saw. */
export const isLessonRun = ({ page, lab }: Session): boolean =>
  lessonTabStore(page).getState().isOpen || lab.get()?.steps !== undefined
