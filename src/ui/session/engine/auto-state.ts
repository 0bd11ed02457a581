// The page's side of Auto: whether it applies, and what the engine is holding or skipping.

import type { AutoPause, AutoState } from '#engine/lab/explanations/auto'
import { allowsAuto } from '#teaching/lessons/play/pacing'
import type { Page } from '../owners/page'
import type { Session } from '../owners/session'
import { computedStore, pageStore } from '../owners/stores'
import { useLab } from '../sources/hooks'
import { lessonStore } from '../teaching/open-lesson'
import { hidesExplanations, spoilersStore } from '../teaching/spoilers'
import { viewStore } from '../view/view-settings'

/** Exams, challenges and exercises keep their clock. */
export function hasAuto(page: Page): boolean {
  const { lesson } = lessonStore(page).getState().open ?? {}
  return (!lesson || allowsAuto(lesson)) && !spoilersStore(page).getState().isExercise
}

/** Whether a speed of 1 means Auto. */
export const autoStore = computedStore([viewStore, lessonStore, spoilersStore], (page) => ({
  isOn: viewStore(page).getState().isAuto && hasAuto(page),
}))

/** What the editor, the terminal and the clock's controls report about the user's input. */
export const userInputStore = pageStore(() => ({
  /** The wall time of the latest typed key, unless a click or a command has followed it. */
  typedAtMs: Number.NEGATIVE_INFINITY,
  isPointerOnPause: false,
}))

export const autoOf = ({ lab }: Session): AutoState => lab.get()?.auto ?? {}

/** Returns the auto-pause for which the clock is held. Undefined while explanations are hidden. */
export function useAutoPause(): AutoPause | undefined {
  const isHidden = spoilersStore.use(hidesExplanations)
  return useLab((lab) => (isHidden ? undefined : lab?.auto?.autoPause), [isHidden])
}
