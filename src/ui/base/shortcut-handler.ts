// Decides whether a key press triggers a page shortcut or belongs to the focused element.
import { isFocusedByPointer } from './modality'

const TEXT_INPUT_SELECTOR = 'input, textarea, select, [contenteditable], .monaco-editor'
const OVERLAY_SELECTOR = '[role="dialog"], [role="alertdialog"], [role="menu"]'

/** Whether the event target is inside a dialog or menu, which handles all keys itself. */
export function isInOverlay(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(OVERLAY_SELECTOR) !== null
}

/**
 * Whether a key press may trigger a page shortcut: not while the user types, or inside a dialog or
 * menu. Space goes to a button that was focused by keyboard, but not to one that was clicked.
 */
export function isShortcutAllowed(event: KeyboardEvent): boolean {
  const target = event.target
  if (event.defaultPrevented) return false
  if (!(target instanceof Element)) return true
  if (target.closest(TEXT_INPUT_SELECTOR) || isInOverlay(target)) return false
  return event.key !== ' ' || isFocusedByPointer() || !target.closest('button, [role="button"]')
}

/** Wraps an action in a key handler that ignores key presses meant for the focused element. */
export function shortcutHandler(action: () => void): (event: KeyboardEvent) => void {
  return (event) => {
    if (!isShortcutAllowed(event)) return
    event.preventDefault()
    action()
  }
}
