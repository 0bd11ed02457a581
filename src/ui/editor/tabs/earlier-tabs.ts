// Keeps the tabs from before a workshop apart from its files, so that neither overwrites the other.
import type { Page } from '../../session/owners/page'
import { notify } from '../../session/view/ui-state'
import { storageIdOf, takeChangedTabs, wasClosedElsewhere } from './tab-storage'
import { findTab, hasUserContent, tabsStore } from './tabs'
import { isEarlierTab, openStartId } from './workshop-tabs'

const withMyPrefix = (name: string): string => name.replace(/[^/]+$/, 'my-$&')

/** Renames an earlier tab whose name a workshop's file needs. It is closed if nothing is lost. */
export function freeTabName(page: Page, name: string, text: string): void {
  const tab = findTab(page, name)
  if (!tab || !isEarlierTab(page, tab)) return
  const { rename, discard } = tabsStore(page).getState()
  if (tab.text !== text && hasUserContent(tab)) {
    rename(tab.id, withMyPrefix(name))
    notify(page, `The workshop has its own ${name}, so your tab was renamed.`)
  } else discard(tab.id)
}

/** Frees the names of the files that the run has now, so that no tab shows another text than its file. */
export async function freeTabNames(page: Page): Promise<void> {
  const { lab } = page.run.present.engine
  for (const { name } of tabsStore(page)
    .getState()
    .tabs.filter((tab) => isEarlierTab(page, tab))) {
    const file = await lab.inspect({ kind: 'fileText', path: name })
    if (file?.kind === 'fileText') freeTabName(page, name, file.text)
  }
}

/**
 * Takes over the open workshop's tabs from the window in which it was open before. This window may have
 * older copies of them, which would overwrite the files.
 */
export function refreshWorkshopTabs(page: Page): void {
  const workshop = openStartId(page)
  if (workshop === undefined) return
  const { tabs, unpersisted, persist, disown, rename, adopt } = tabsStore(page).getState()
  // This moves edits that exist only in this window to keys of their own.
  for (const id of unpersisted) persist(id)
  for (const { id } of tabs.filter((tab) => tab.workshop === workshop))
    if (!unpersisted.includes(id) && wasClosedElsewhere(page, id)) disown(id)
  for (const stored of takeChangedTabs(page, workshop)) {
    const other = findTab(page, stored.name)
    if (other && storageIdOf(page, other.id) !== stored.id)
      rename(other.id, withMyPrefix(other.name))
    adopt(stored)
  }
}
