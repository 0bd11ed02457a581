import { savedStore, sessionStore } from '../session/owners/stores'
import type { TableName } from './columns'

export type TablesTab = 'tree' | 'custom' | 'history' | TableName

interface TablesState {
  readonly tablesTab: TablesTab
  show(tab: TablesTab): void
}

/** The selected tab, the tree or one of the tables. Saved in the browser's settings. */
export const tablesStore = savedStore<TablesState>(['tablesTab'], (set) => ({
  show: (tablesTab) => set({ tablesTab }),
}))

interface TreeState {
  /** The IDs of the expanded rows in the cluster's tree view. */
  readonly expanded: ReadonlySet<string>
  expand(ids: Iterable<string>): void
}

const DEFAULT_EXPANDED = ['control-plane', 'workers', 'namespaces', 'services', 'namespace:default']

/**
 * The tree's expansion state. It is reset with the session, because branch IDs name a cluster's
 * objects.
 */
export const treeStore = sessionStore<TreeState>((set) => ({
  expanded: new Set(DEFAULT_EXPANDED),
  expand: (ids) => set({ expanded: new Set(ids) }),
}))
