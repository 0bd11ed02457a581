import { savedStore } from '../owners/stores'

export type Arrangement = 'machines' | 'app'

export const arrangements: readonly Arrangement[] = ['machines', 'app']

interface ArrangementState {
  /** How the stage lays out the cluster. Saved as a setting. */
  readonly arrangement: Arrangement
  /** Whether App is shown only to preview an opened app, and not by the user's choice. */
  readonly isPreview: boolean
  set(arrangement: Arrangement): void
  startPreview(): void
  /** Returns to Machines, unless the user chose App. */
  endPreview(): void
}

/** The stored names that open App, which replaced the views Ownership and Traffic. */
const APP_NAMES: readonly unknown[] = ['app', 'ownership', 'traffic']

/** Reads an arrangement from a setting, a link or a run file. The default is `machines`. */
export function parseArrangement(stored: unknown): Arrangement {
  return APP_NAMES.includes(stored) ? 'app' : 'machines'
}

export const arrangementStore = savedStore<ArrangementState>(['arrangement'], (set, get, page) => ({
  arrangement: parseArrangement(page.storage.readSetting('arrangement')),
  isPreview: false,
  set: (arrangement) => set({ arrangement, isPreview: false }),
  startPreview() {
    if (get().arrangement !== 'app') set({ arrangement: 'app', isPreview: true })
  },
  endPreview() {
    if (get().isPreview) get().set('machines')
  },
}))
