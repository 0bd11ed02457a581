import { type NeedsCapability, supported } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { allActions } from './actions'

/** One row of the keyboard help: the keys, and what they do. */
export interface KeyHelp extends NeedsCapability {
  readonly keys: string
  readonly description: string
}

/** The keys that have no `PageAction`, by help group. */
const EXTRA_KEYS: { readonly [group: string]: readonly KeyHelp[] } = {
  Stage: [
    { keys: '← ↑ → ↓', description: 'Move over the stage' },
    { keys: 'Enter', description: 'Open the actions menu' },
  ],
  Time: [{ keys: 'Esc', description: 'Stop a fast-forward', needs: 'clock' }],
  Manifest: [
    { keys: 'F2', description: 'Rename the selected tab' },
    { keys: 'Del', description: 'Close the selected tab' },
    { keys: 'Esc  Tab', description: 'Leave the editor' },
    { keys: 'Shift + Tab', description: 'Leave the terminal' },
  ],
  View: [
    { keys: 'Ctrl/Cmd + K', description: 'Command palette' },
    { keys: 'Esc', description: 'Close what opened last' },
  ],
}

/** All keyboard shortcuts of the page, by group. */
export function useKeyHelp(): readonly (readonly [group: string, keys: readonly KeyHelp[]])[] {
  const session = useSession()
  const groups = new Map<string, KeyHelp[]>()
  for (const { group, keys, help, label } of allActions(session)) {
    if (keys === undefined) continue
    const rows = groups.get(group) ?? []
    groups.set(group, [...rows, { keys, description: help ?? label }])
  }
  return [...groups].map(([group, keys]) => [
    group,
    supported(session, [...(EXTRA_KEYS[group] ?? []), ...keys]),
  ])
}
