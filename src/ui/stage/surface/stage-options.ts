import { savedStore } from '../../session/owners/stores'

/** The user's viewing preferences for the stage, persisted as settings. */
interface StageOptions {
  readonly minimap: boolean
  /** True if the stage pans to each newly selected item. */
  readonly follow: boolean
  toggle(option: 'minimap' | 'follow'): void
}

export const stageOptionsStore = savedStore<StageOptions>(['minimap', 'follow'], (set, get) => ({
  toggle: (option) => set({ [option]: !get()[option] }),
}))
