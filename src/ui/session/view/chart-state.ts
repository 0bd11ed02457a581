import type { Page } from '../owners/page'
import { pageStore } from '../owners/stores'
import { viewStore } from './view-settings'

/** Whether the timeline is enlarged. The list of events takes its place while that is open. */
export const chartStore = pageStore(() => ({ isOpen: false }))

export function showChart(page: Page, isOpen = true): void {
  chartStore(page).setState({ isOpen })
  if (isOpen) viewStore(page).getState().set({ feedOpen: false })
}
