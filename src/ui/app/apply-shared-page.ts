import { useTabs } from '../editor/tabs/tabs'
import { parseArrangement, useArrangement } from '../session/arrangement-state'
import type { RunStart } from '../session/runs/tab-run'

/** Opens the editor tabs and the view that come with a link or a run file. */
export function applySharedPage(next: RunStart): RunStart {
  if (next.arrangement) useArrangement.getState().set(parseArrangement(next.arrangement))
  const unopenedTabs = next.texts?.filter(({ name, text }) => !useTabs.getState().open(name, text))
  return { ...next, unopenedTabs }
}
