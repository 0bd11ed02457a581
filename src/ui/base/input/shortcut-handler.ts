// Decides whether a key press triggers a page shortcut or belongs to the focused element.
import { clickerMoveOf } from './clicker'
import { isFocusedByPointer } from './modality'

const TEXT_INPUT_SELECTOR =
  'input:not([type="range"]), textarea, select, [contenteditable], .monaco-editor'
const OVERLAY_SELECTOR = '[role="dialog"], [role="alertdialog"], [role="menu"]'

export const isTextInput = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest(TEXT_INPUT_SELECTOR) !== null

/** Whether the event target is inside a dialog or menu, which handles all keys itself. */
export function isInOverlay(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(OVERLAY_SELECTOR) !== null
}

/**
 * Whether a key press may trigger a page shortcut: not while the user types, or inside a dialog or
 * menu. Space goes to a button that was focused by keyboard, but not to one that was clicked. Page Up
 * and Page Down go to a list that scrolls.
 */
export function isShortcutAllowed(event: KeyboardEvent): boolean {
  const target = event.target
  if (event.defaultPrevented) return false
  if (!(target instanceof Element)) return true
  if (isTextInput(target) || isInOverlay(target)) return false
  if (clickerMoveOf(event)) return !isInScrollingList(target)
  return event.key !== ' ' || isFocusedByPointer() || !target.closest('button, [role="button"]')
}

/** Whether the element or an ancestor scrolls. A panel opts out with `data-page-keys`. */
function isInScrollingList(target: Element): boolean {
  if (target.closest('[data-page-keys]')) return false
  for (let element: Element | null = target; element; element = element.parentElement) {
    const overflows = element.scrollHeight > element.clientHeight
    if (overflows && /auto|scroll/.test(getComputedStyle(element).overflowY)) return true
  }
  return false
}

/** Whether the key types a character. Windows reports AltGr as Ctrl with Alt. */
export function isPrintable({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean {
  return key?.length === 1 && !metaKey && (!ctrlKey || altKey)
}
