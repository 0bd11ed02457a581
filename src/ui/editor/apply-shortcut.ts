import { tinykeys } from 'tinykeys'
import { isInOverlay } from '../base/shortcut-handler'
import { requestEditorAction } from './editor-commands'

/** Binds Ctrl/Cmd+Enter to Apply, also while the editor is closed. Returns the function that unbinds it. */
export function bindApplyShortcut(): () => void {
  const onKey = (event: KeyboardEvent) => {
    if (isInOverlay(event.target) || isOtherTextArea(event.target)) return
    event.preventDefault()
    event.stopPropagation()
    requestEditorAction('apply')
  }
  // Listen in the capture phase, or a focused button would treat Enter as a click.
  return tinykeys(window, { '$mod+Enter': onKey }, { capture: true })
}

/**
 * Whether the target is a text area outside the editor that handles Ctrl/Cmd+Enter itself, like the
 * inspector's YAML editor.
 */
function isOtherTextArea(target: EventTarget | null): boolean {
  return target instanceof HTMLTextAreaElement && !target.closest('.monaco-editor, .plain-editor')
}
