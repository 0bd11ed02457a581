import { readSetting } from '../../base/saved-data'
import { savedStore } from '../owners/stores'

export type Arrangement = 'machines' | 'app'

export const arrangements: readonly Arrangement[] = ['machines', 'app']

interface ArrangementState {
  /** How the stage lays out the cluster. Saved as a setting. */
  readonly arrangement: Arrangement
  set(arrangement: Arrangement): void
}

/** The stored names that open App, which replaced the views Ownership and Traffic. */
const APP_NAMES: readonly unknown[] = ['app', 'ownership', 'traffic']

/** Reads an arrangement from a setting, a link or a run file. The default is `machines`. */
export function parseArrangement(stored: unknown): Arrangement {
  return APP_NAMES.includes(stored) ? 'app' : 'machines'
}

export const arrangementStore = savedStore<ArrangementState>(['arrangement'], (set) => ({
  arrangement: parseArrangement(readSetting('arrangement')),
  set: (arrangement) => set({ arrangement }),
}))
