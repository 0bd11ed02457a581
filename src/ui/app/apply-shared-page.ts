import { directoryOf } from '../editor/tabs/tab-storage'
import { findTab, isUnsaved, tabsStore } from '../editor/tabs/tabs'
import type { Page } from '../session/owners/page'
import type { RunStart } from '../session/runs/run-start'
import { arrangementStore, parseArrangement } from '../session/view/arrangement-state'

/** Opens the editor tabs and the view that come with a link or a run file. */
export function applySharedPage(page: Page, next: RunStart): RunStart {
  if (next.arrangement) arrangementStore(page).getState().set(parseArrangement(next.arrangement))
  for (const { name, text } of next.texts ?? []) releaseChartPath(page, name, text)
  const unopenedTabs = next.texts?.filter(
    ({ name, text }) => !tabsStore(page).getState().open(name, text),
  )
  return { ...next, unopenedTabs }
}

/** An edit of a chart's file needs the file's exact path as its tab's name. The user's edits stay. */
function releaseChartPath(page: Page, path: string, text: string): void {
  const { rename, close } = tabsStore(page).getState()
  const tab = findTab(page, path)
  if (!tab || !directoryOf(tab) || tab.text === text) return
  if (isUnsaved(tab)) rename(tab.id, `my-${path.split('/').at(-1)}`)
  else close(tab.id)
}
