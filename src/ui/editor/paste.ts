// The ways to paste a manifest outside the editor's text.
import { isInOverlay, isTextInput } from '../base/input/shortcut-handler'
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

/** Opens manifests that are pasted outside text fields. Returns the function that unbinds it. */
export function bindPaste(page: Page): () => void {
  const onPaste = async ({ target, clipboardData }: ClipboardEvent) => {
    const text = clipboardData?.getData('text/plain')
    if (!text || isTextInput(target) || isInOverlay(target)) return
    await (await import('./files/open-pasted')).openPasted(page, text)
  }
  document.addEventListener('paste', onPaste)
  return () => document.removeEventListener('paste', onPaste)
}
