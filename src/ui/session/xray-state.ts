import { sessionStore } from '../base/stores'

/** The X-ray view: the stage shows the physical state first, and marks where the API disagrees. */
interface XrayState {
  readonly on: boolean
  toggle(): void
}

export const useXray = sessionStore<XrayState>((set) => ({
  on: false,
  toggle: () => set(({ on }) => ({ on: !on })),
}))
