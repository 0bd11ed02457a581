/**
 * Focuses an element only if nothing has the focus, as after the focused element was removed. Tab
 * then continues from there instead of from the top of the page.
 */
export function focusIfLost(element: HTMLElement | null): void {
  const { activeElement, body } = document
  if (activeElement === null || activeElement === body) element?.focus()
}
