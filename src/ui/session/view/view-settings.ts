import type { Settings } from '../../base/saved-data'
import { initialSetting } from '../../base/saved-data'
import { small } from '../../base/window-width'
import { savedStore } from '../owners/stores'

const NAMES = [
  'showSystem',
  'feedOpen',
  'timelineOpen',
  'tablesOpen',
  'announces',
  'isAuto',
  'lineNotes',
  'vimKeys',
  'singleKeys',
  'keepsNotices',
] as const

type ViewValues = Pick<Settings, (typeof NAMES)[number] | 'editorOpen'>

interface ViewSettings extends ViewValues {
  set(changes: Partial<ViewValues>): void
  /** Restores the default view settings. */
  reset(): void
}

/** `editorOpen` is neither read nor saved in a small window, where the editor covers the stage. */
export const viewStore = savedStore<ViewSettings>(
  NAMES,
  (set, _get, page) => ({
    editorOpen: page.storage.readSetting('editorOpen') && !small.matches(),
    set: (changes) => set(changes),
    reset: () => {
      const names = [...NAMES, 'editorOpen'] as const
      set(Object.fromEntries(names.map((name) => [name, initialSetting(name)])))
    },
  }),
  (store, page) =>
    store.subscribe(({ editorOpen }, before) => {
      if (editorOpen !== before.editorOpen && !small.matches())
        page.storage.writeSetting('editorOpen', editorOpen)
    }),
)
