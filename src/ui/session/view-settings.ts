import { readSetting } from '../base/settings'
import { savedStore } from '../base/stores'
import { small } from '../base/window-width'

/** The view settings, with their defaults. */
const SETTINGS = {
  showSystem: false,
  editorOpen: true,
  feedOpen: false,
  /** Whether the timeline, with its latest captions, is shown at the bottom. */
  timelineOpen: true,
  /** Whether the tree and tables replace the stage. */
  tablesOpen: false,
  /** Whether changes in the cluster are announced to screen readers. */
  announces: true,
}

type Settings = Readonly<typeof SETTINGS>

interface ViewSettings extends Settings {
  set(changes: Partial<Settings>): void
  /** Restores the default view settings. */
  reset(): void
}

/** The `localStorage` names of settings whose field has a different name. */
const KEPT_AS: { readonly [name: string]: string } = { tablesOpen: 'twinOpen' }
const keptAs = (name: string) => KEPT_AS[name] ?? name
const names = Object.keys(SETTINGS) as (keyof Settings)[]

function keptSettings(): Settings {
  const kept = names.map((name) => [name, readSetting(keptAs(name), SETTINGS[name])])
  const settings = Object.fromEntries(kept) as Settings
  return { ...settings, editorOpen: settings.editorOpen && !small.matches() }
}

/**
 * The settings to save. `editorOpen` is left out in a small window, where the editor covers the
 * stage.
 */
function toKeep(state: Settings): { readonly [setting: string]: unknown } {
  const kept = names.filter((name) => name !== 'editorOpen' || !small.matches())
  return Object.fromEntries(kept.map((name) => [keptAs(name), state[name]]))
}

export const useView = savedStore<ViewSettings>(toKeep, (set) => ({
  ...keptSettings(),
  set: (changes) => set(changes),
  reset: () => set(SETTINGS),
}))
