// Brings the user's tabs back after a lesson's step has renamed, closed or overwritten them (SW13).
import type { TabsSnapshot } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { noticeStore } from '../../session/view/ui-state'
import { commandEditIn } from '../command-edits/command-edits'
import { notifyEditsKept } from './example-tabs'
import { parseStoredTab, storageIdOf, type Tab } from './tab-storage'
import { hasUserContent, isEdited, newTabId, tabsStore } from './tabs'

/** It has the tabs' storage ids, because those are their ids after a reload. */
export function takeSnapshot(page: Page): TabsSnapshot {
  const { tabs, active } = tabsStore(page).getState()
  // A temporary file ends with its command.
  const lasting = tabs.filter(({ id }) => commandEditIn(page, id)?.isFile !== false)
  return {
    tabs: lasting.map((tab) => ({ ...tab, id: storageIdOf(page, tab.id) })),
    active: storageIdOf(page, active),
  }
}

export function restoreSnapshot(page: Page, snapshot: TabsSnapshot): void {
  const earlier = snapshot.tabs.flatMap(parseStoredTab)
  if (earlier.length === 0) return
  const { tabs, close, discard, restore } = tabsStore(page).getState()
  // What the user has typed into a tab stays there. A command's write gives the tab another origin.
  const survivorOf = ({ id, origin }: Tab) =>
    tabs.find((tab) => storageIdOf(page, tab.id) === id && tab.origin === origin)
  const survivors = earlier.map(survivorOf)
  const restored = earlier.map((tab, at) => {
    const { name, chart, app } = tab
    return { ...(survivors[at] ?? { ...tab, id: newTabId() }), name, chart, app }
  })
  const others = tabs.filter((tab) => !survivors.includes(tab))
  for (const tab of others) {
    if (isEdited(tab) || (hasUserContent(tab) && !commandEditIn(page, tab.id))) close(tab.id)
    else discard(tab.id)
  }
  const active = restored[earlier.findIndex(({ id }) => id === snapshot.active)] ?? restored[0]!
  restore(restored, active.id)
  // The latest notice may say that the step has renamed a tab.
  noticeStore(page).setState({ notice: undefined })
  notifyEditsKept(page, others.filter(isEdited))
}
