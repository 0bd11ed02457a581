import { small } from '../base/window-width'
import { useView } from '../session/view-settings'

export interface TourStep {
  readonly title: string
  readonly text: string
  /** The test id of the control that the step asks the user to press. Undefined if there is none. */
  readonly control?: string
  /** Opens or closes panels so that the step's subject is visible. */
  prepare?(): void
}

/** The steps of the tour. The last one is shown while Follow is open. */
export const tourSteps: readonly TourStep[] = [
  {
    title: 'A whole cluster runs in this tab',
    text: 'The masters store what you ask for and decide. The workers run your pods.',
    prepare() {
      // In a small window, the manifest covers the stage.
      if (small.matches()) useView.getState().set({ editorOpen: false })
    },
  },
  {
    title: 'Ask for something',
    text: 'The manifest describes what should run. Click “Apply and follow”.',
    control: 'apply-and-follow',
    prepare: () => useView.getState().set({ editorOpen: true }),
  },
  {
    title: 'Follow what it causes',
    text: 'The clock is paused. Each click on Next shows one component at work.',
    control: 'follow-next',
  },
]
