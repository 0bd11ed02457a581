import { sessionStore } from '../owners/stores'
import { hidesExplanations, spoilersStore, unlessHidden } from '../teaching/spoilers'

/** The X-ray view: the stage shows the physical state first, and marks where the API disagrees. */
interface XrayState {
  readonly on: boolean
  toggle(): void
}

export const xrayStore = sessionStore<XrayState>(
  (set, _get, { page }) => ({
    on: false,
    toggle: () => unlessHidden(page, () => set(({ on }) => ({ on: !on }))),
  }),
  (store, session) =>
    session.onClose(
      spoilersStore(session.page).subscribe((spoilers) => {
        if (hidesExplanations(spoilers)) store.setState({ on: false })
      }),
    ),
)
