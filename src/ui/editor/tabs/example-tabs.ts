// An example's tabs end with it, so the user's own text in them is written to the closed tabs (SW10).
import { digestOf } from '#engine/lab/inspections/charts'
import type { Page } from '../../session/owners/page'
import { openWorkOf } from '../../session/runs/open-work'
import { keepClosed } from './closed-tabs'
import { provideFile } from './lesson-files'
import { notifyKept } from './notify-kept'
import type { Tab } from './tab-storage'
import { findTab, hasUserContent, tabsStore } from './tabs'

/** Keeps each edit in an example's page, from now until that page closes. */
export function keepEdits(page: Page): void {
  /** The key among the closed tabs, by the id of each open tab that has been kept. */
  const keys = new Map<string, string>()
  const store = tabsStore(page)
  const keptTabs = () => store.getState().tabs.filter(({ id }) => keys.has(id))
  store.subscribe(({ tabs }, before) => {
    for (const tab of tabs) {
      const old = before.tabs.find(({ id }) => id === tab.id)
      if (old?.text === tab.text && old.name === tab.name) continue
      if (tab.text.trim() === '' || !(keys.has(tab.id) || hasUserContent(tab))) continue
      if (!keys.has(tab.id))
        notifyKept(page, `An example isn't saved, so your ${tab.name} is kept as a closed tab.`)
      keys.set(tab.id, keepClosed(page, tab, keys.get(tab.id)))
    }
  })
  const storeAgain = (isErased: boolean) => {
    for (const tab of isErased ? keptTabs() : []) keys.set(tab.id, keepClosed(page, tab))
    return true
  }
  openWorkOf(page.home).add(storeAgain)
  page.onClose(() => {
    openWorkOf(page.home).delete(storeAgain)
    notifyEditsKept(page.home, keptTabs())
  })
}

/** Names the edited tabs that the way back from an example or a lesson's step has closed, if any. */
export function notifyEditsKept(page: Page, tabs: readonly Tab[]): void {
  const names = tabs.map(({ name }) => name).join(', ')
  if (names) notifyKept(page, `Your edits of ${names} are among your closed tabs.`)
}

/**
 * Shows the example's `text` in the tab `name`, unless that tab began with it. An edited tab of an
 * earlier version is renamed. Returns false if there is no room for another tab.
 */
export function provideVersion(page: Page, name: string, text: string, line?: number): boolean {
  const tab = findTab(page, name)
  return tab?.origin === digestOf(text) || provideFile(page, name, text, { line })
}
