import type { Page } from '../../session/owners/page'
import { openDialog, postNotice } from '../../session/view/ui-state'

/** Posts a notice about text that is now among the closed tabs, with the button that lists them. */
export function notifyKept(page: Page, text: string): void {
  const action = { label: 'Show closed tabs', run: () => openDialog(page, 'closed-tabs') }
  postNotice(page, { text, tone: 'plain', action })
}
