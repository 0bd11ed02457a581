// Decides which tabs are files of the open workshop (SW8).
import { digestOf } from '#engine/lab/inspections/charts'
import type { Page } from '../../session/owners/page'
import { workshopProgressOf } from '../../session/teaching/open-workshop'
import type { Tab } from './tab-storage'

export const tabVersion = ({ id, text }: Tab): string => `${id} ${digestOf(text)}`

/** The `workshop` of a tab that is opened or edited now. Undefined outside a workshop. */
export function openStartId(page: Page): string | undefined {
  const progress = workshopProgressOf(page)
  return progress && (progress.startId ?? progress.earlierIds?.[0] ?? progress.id)
}

/** Whether a workshop is open, and the tab is from before it or from another one. */
export function isEarlierTab(page: Page, tab: Tab): boolean {
  const progress = workshopProgressOf(page)
  if (!progress) return false
  if (tab.workshop !== undefined) return tab.workshop !== openStartId(page)
  return progress.earlierTabs.includes(tabVersion(tab))
}
