// Whether this tab records a lesson. This file loads with the page, and the recorder only on use.
import { isEmbedded } from '../../base/modes/embedded'
import { storageKey } from '../../base/saved-data'
import { sessionItems } from '../../base/session-items'
import type { Page } from '../../session/owners/page'
import { pageStore } from '../../session/owners/stores'
import { openDialog } from '../../session/view/ui-state'

/** The marks as JSON. Null if the tab has no recording, or storage is blocked. */
export function storedMarks(): string | null {
  try {
    return isEmbedded ? null : sessionItems.getItem(storageKey('recording'))
  } catch {
    return null
  }
}

export const recordingStore = pageStore(() => ({ isOn: storedMarks() !== null }))

export function recordLesson(page: Page): void {
  openDialog(page, undefined)
  recordingStore(page).setState({ isOn: true })
}
