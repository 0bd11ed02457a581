import type { Place, StoryAnchor, StoryRequest } from '#engine/lab/explanations/story'
import { pageStore } from '../owners/stores'
import { raisePanel } from '../view/panel-order'
import { hidesExplanations, spoilersStore, unlessHidden } from './spoilers'

/** A row's actor, which the stage lights up and labels with the row's number, and the end of its arrow. */
export interface StoryArrow {
  readonly from: Place
  readonly to: Place
  readonly number: number
}

/** The story that the Explain panel shows. It outlives a session, because Back shows another. */
interface StoryState {
  /** Undefined while the panel is closed. */
  readonly request?: StoryRequest | undefined
  /** Undefined unless the stage shows the moment of a row. */
  readonly arrow?: StoryArrow | undefined
  /** Whether the story's player has chosen the moment on the stage, and the user hasn't changed it since. */
  readonly ownsMoment?: boolean
  /** Opens the panel on what led to `anchor`, and on what came of it. */
  explain(anchor: StoryAnchor): void
  /** Opens the panel on a future input, and runs the clock from each of its effects to the next. */
  follow(anchor: StoryAnchor & { readonly type: 'input' }): void
  close(): void
}

export const storyStore = pageStore<StoryState>(
  (set, _get, page) => {
    const ask = (request: StoryRequest) =>
      unlessHidden(page, () => {
        set({ request, arrow: undefined, ownsMoment: false })
        raisePanel(page, 'follow')
      })
    return {
      explain: (anchor) => ask({ question: 'explain', anchor }),
      follow: (anchor) => ask({ question: 'follow', anchor }),
      close: () => set({ request: undefined, arrow: undefined, ownsMoment: false }),
    }
  },
  (store, page) =>
    spoilersStore(page).subscribe((spoilers) => {
      if (hidesExplanations(spoilers)) store.getState().close()
    }),
)
