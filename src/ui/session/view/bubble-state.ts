import { pageStore } from '../owners/stores'

interface BubbleState {
  /** The words that point at a button on the stage, by that `StageButton`'s id. */
  readonly bubble?: { readonly button: string; readonly text: string } | undefined
}

export const bubbleStore = pageStore<BubbleState>(() => ({}))

export const powerButtonId = (machine: string): string => `power:${machine}`

/** The id of the "+" of the Deployment with that key. */
export const moreButtonId = (key: string): string => `more:${key}`
