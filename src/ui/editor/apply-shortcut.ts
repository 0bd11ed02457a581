import { isInOverlay } from '../base/input/shortcut-handler'
import { bindKeys } from '../commands/keys'
import type { Page } from '../session/owners/page'
import { queueInput } from '../session/work/input-queue'

/** Binds Ctrl/Cmd+Enter to Apply, also while the editor is closed. Returns the function that unbinds it. */
export function bindApplyShortcut(page: Page): () => void {
  const onKey = (event: KeyboardEvent) => {
    if (isInOverlay(event.target) || isOtherTextArea(event.target)) return
    event.preventDefault()
    event.stopPropagation()
    queueInput(page, 'apply')
  }
  // Listen in the capture phase, or a focused button would treat Enter as a click.
  return bindKeys(page, { '$mod+Enter': onKey }, { capture: true })
}

/**
 * Whether the target is a text area outside the editor that handles Ctrl/Cmd+Enter itself, like the
 * inspector's YAML editor.
 */
function isOtherTextArea(target: EventTarget | null): boolean {
  return target instanceof HTMLTextAreaElement && !target.closest('.monaco-editor, .plain-editor')
}
