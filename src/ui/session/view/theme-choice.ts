import type { Settings } from '../../base/saved-data'
import { savedStore } from '../owners/stores'

export type ThemeChoice = Settings['theme']

interface ThemeState {
  readonly theme: ThemeChoice
  choose(theme: ThemeChoice): void
}

export const themeChoiceStore = savedStore<ThemeState>(['theme'], (set) => ({
  choose: (theme) => set({ theme }),
}))
