// Decides whether a key press triggers a page shortcut or belongs to the focused element.
import { isFocusedByPointer } from './modality'

const TYPING = 'input, textarea, select, [contenteditable], .monaco-editor'
const LAYERS = '[role="dialog"], [role="alertdialog"], [role="menu"]'

/** Whether the event target is inside a dialog or menu, which handles all keys itself. */
export function isInLayer(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(LAYERS) !== null
}

/**
 * Whether a key press may trigger a page shortcut: not while the user types, or inside a dialog or
 * menu. Space goes to a button that was focused by keyboard, but not to one that was clicked.
 */
export function isFree(event: KeyboardEvent): boolean {
  const target = event.target
  if (event.defaultPrevented) return false
  if (!(target instanceof Element)) return true
  if (target.closest(TYPING) || isInLayer(target)) return false
  return event.key !== ' ' || isFocusedByPointer() || !target.closest('button, [role="button"]')
}

/** Wraps an action in a key handler that ignores key presses meant for the focused element. */
export function free(action: () => void): (event: KeyboardEvent) => void {
  return (event) => {
    if (!isFree(event)) return
    event.preventDefault()
    action()
  }
}
