import { repairPasted } from '#manifest/parse/pasted'
import type { Page } from '../../session/owners/page'
import { notify } from '../../session/view/ui-state'
import { activeTab, tabsStore } from '../tabs/tabs'
import { renameForPaste } from './pasted-name'
import type { TextEditor } from './text-editor'
import { textKind } from './text-kind'

/**
 * Cleans up manifests that are pasted into the editor and notifies the user. Returns a function
 * that removes the paste listener.
 */
export function repairPastes(page: Page, container: HTMLElement, editor: TextEditor): () => void {
  const onPaste = (event: ClipboardEvent) => {
    const pasted = event.clipboardData?.getData('text/plain').replace(/\r\n?/g, '\n')
    const context = editor.textAroundSelection()
    if (!pasted || !context) return
    const tab = activeTab(tabsStore(page).getState())
    const { name, text: current, chart } = tab
    if (chart) return
    // A lesson's code fences and prose look like leftovers around a manifest.
    if (textKind({ name, text: current || pasted }) === 'lesson') return
    if (textKind({ name, text: context.before + pasted + context.after }) === 'script') return
    const { text, repairs } = repairPasted(pasted, context)
    if ((context.before + context.after).trim() === '') renameForPaste(page, tab, text)
    if (repairs.length === 0) return
    event.preventDefault()
    event.stopPropagation()
    editor.paste(pasted, text)
    const undo = isApple() ? '⌘Z' : 'Ctrl+Z'
    notify(
      page,
      `Cleaned up what you pasted: ${joinWithAnd(repairs)}. ${undo} restores the original.`,
    )
  }
  // Listen in the capture phase, to run before the editor's own paste handler.
  container.addEventListener('paste', onPaste, true)
  return () => container.removeEventListener('paste', onPaste, true)
}

function joinWithAnd(repairs: readonly string[]): string {
  return repairs.length === 1
    ? repairs[0]!
    : `${repairs.slice(0, -1).join(', ')} and ${repairs.at(-1)}`
}

function isApple(): boolean {
  return /Mac|iPhone|iPad/.test(navigator.platform)
}
