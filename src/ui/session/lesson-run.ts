import { useLessonTab } from './lesson-tab'
import type { Session } from './session'

/** Whether the cluster belongs to a lesson, whose text expects the stage that its author saw. */
export const isLessonRun = ({ lab }: Session): boolean =>
  useLessonTab.getState().isOpen || lab.get()?.steps !== undefined
