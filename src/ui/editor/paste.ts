import type { Page } from '../session/owners/page'
import { notify } from '../session/view/ui-state'
import { openNewTab } from './editor-commands'

/**
 * Opens the clipboard's manifest, or else an empty tab to paste into. Call it before any `await`,
 * because browsers allow reading the clipboard only in the handler of the user's gesture.
 */
export async function pasteManifest(page: Page): Promise<void> {
  const text = (await navigator.clipboard?.readText?.().catch(() => '')) ?? ''
  const { openPasted, pasteRefusal } = await import('./files/open-pasted')
  if (!pasteRefusal(text)) return openPasted(page, text)
  notify(page, 'Paste your manifest into the new tab.')
  openNewTab(page)
}
