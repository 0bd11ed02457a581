import { sessionStore } from '../owners/stores'

export type InspectorTab = 'overview' | 'logs' | 'scheduling' | 'etcd' | 'yaml'

interface TabState {
  /**
   * The selected inspector tab. It stays selected when the user inspects another subject that has
   * the same tab.
   */
  readonly tab: InspectorTab
  show(tab: InspectorTab): void
}

export const inspectorTabStore = sessionStore<TabState>((set) => ({
  tab: 'overview',
  show: (tab) => set({ tab }),
}))
