import { readSetting } from '../../base/settings'
import { savedStore } from '../../base/stores'

/** The user's viewing preferences for the stage, persisted as settings. */
interface StageOptions {
  readonly minimap: boolean
  /** True if the stage pans to each newly selected item. */
  readonly follow: boolean
  toggle(option: 'minimap' | 'follow'): void
}

export const useStageOptions = savedStore<StageOptions>(
  ({ minimap, follow }) => ({ minimap, follow }),
  (set, get) => ({
    minimap: readSetting('minimap', true),
    follow: readSetting('follow', false),
    toggle: (option) => set({ [option]: !get()[option] }),
  }),
)
