import { sessionStore } from '../../base/stores'

interface ExpandedState {
  /** The ids of the groups that the user has toggled from their default, collapsed state. */
  readonly toggled: ReadonlySet<string>
  toggle(id: string): void
}

/**
 * Tracks which stacks and which lists of older revisions the user has expanded. Not persisted
 * across reloads.
 */
export const useExpanded = sessionStore<ExpandedState>((set) => ({
  toggled: new Set(),
  toggle: (id) =>
    set(({ toggled }) => {
      const next = new Set(toggled)
      if (!next.delete(id)) next.add(id)
      return { toggled: next }
    }),
}))
