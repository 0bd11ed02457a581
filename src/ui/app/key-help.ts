import { editorActions } from '../editor/editor-actions'
import { useSession } from '../session/session'
import { pageActions } from './actions'

/** One row of the keyboard help: the keys, and what they do. */
export interface KeyHelp {
  readonly keys: string
  readonly description: string
}

/** The keys that have no `PageAction`, by help group. */
const EXTRA_KEYS: { readonly [group: string]: readonly KeyHelp[] } = {
  Stage: [
    { keys: '← ↑ → ↓', description: 'Move over the stage' },
    { keys: 'Enter', description: 'Open the actions menu' },
  ],
  Manifest: [
    { keys: 'F2', description: 'Rename the selected tab' },
    { keys: 'Del', description: 'Close the selected tab' },
    { keys: 'Esc  Tab', description: 'Leave the editor' },
  ],
  View: [
    { keys: 'Ctrl/Cmd + K', description: 'Command palette' },
    { keys: 'Esc', description: 'Stop a run, close the inspector, exit presenter mode' },
  ],
}

/** All keyboard shortcuts of the page, by group. */
export function useKeyHelp(): readonly (readonly [group: string, keys: readonly KeyHelp[]])[] {
  const session = useSession()
  const groups = new Map<string, KeyHelp[]>()
  for (const { group, keys, help, label } of [...pageActions(session), ...editorActions()]) {
    if (keys === undefined) continue
    const rows = groups.get(group) ?? []
    groups.set(group, [...rows, { keys, description: help ?? label }])
  }
  return [...groups].map(([group, keys]) => [group, [...(EXTRA_KEYS[group] ?? []), ...keys]])
}
