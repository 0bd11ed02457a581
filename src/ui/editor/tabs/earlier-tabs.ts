// Keeps the tabs from before a workshop apart from its files, so that neither overwrites the other.
import { digestOf } from '../../../lab/inspections/charts'
import type { Page } from '../../session/owners/page'
import { workshopProgressOf } from '../../session/teaching/open-workshop'
import { notify } from '../../session/view/ui-state'
import type { Tab } from './tab-storage'
import { findTab, hasUserContent, tabsStore } from './tabs'

export const tabVersion = ({ id, text }: Tab): string => `${id} ${digestOf(text)}`

export const isEarlierTab = (page: Page, tab: Tab): boolean =>
  workshopProgressOf(page)?.earlierTabs.includes(tabVersion(tab)) === true

/** Renames an earlier tab whose name a workshop's file needs. It is closed if nothing is lost. */
export function freeTabName(page: Page, name: string, text: string): void {
  const tab = findTab(page, name)
  if (!tab || !isEarlierTab(page, tab)) return
  const { rename, close } = tabsStore(page).getState()
  if (tab.text !== text && hasUserContent(tab)) {
    rename(tab.id, name.replace(/[^/]+$/, 'my-$&'))
    notify(page, `The workshop has its own ${name}, so your tab was renamed.`)
  } else close(tab.id)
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
