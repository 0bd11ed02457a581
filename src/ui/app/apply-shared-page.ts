import { directoryOf } from '../editor/tabs/tab-storage'
import { findTab, isUnsaved, useTabs } from '../editor/tabs/tabs'
import { parseArrangement, useArrangement } from '../session/arrangement-state'
import type { RunStart } from '../session/runs/tab-run'

/** Opens the editor tabs and the view that come with a link or a run file. */
export function applySharedPage(next: RunStart): RunStart {
  if (next.arrangement) useArrangement.getState().set(parseArrangement(next.arrangement))
  for (const { name, text } of next.texts ?? []) releaseChartPath(name, text)
  const unopenedTabs = next.texts?.filter(({ name, text }) => !useTabs.getState().open(name, text))
  return { ...next, unopenedTabs }
}

/** An edit of a chart's file needs the file's exact path as its tab's name. The user's edits stay. */
function releaseChartPath(path: string, text: string): void {
  const { rename, close } = useTabs.getState()
  const tab = findTab(path)
  if (!tab || !directoryOf(tab) || tab.text === text) return
  if (isUnsaved(tab)) rename(tab.id, `my-${path.split('/').at(-1)}`)
  else close(tab.id)
}
