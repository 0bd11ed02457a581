/**
 * Whether the focused element received focus from the pointer. `:focus-visible` is no help in a key
 * handler, because the key press itself turns it on.
 */
let byPointer = false
let wasLastInputPointer = false

/** Starts the tracking, once for the document. */
export function trackModality(): void {
  const onPointerDown = () => {
    wasLastInputPointer = true
    byPointer = true
  }
  const onKeyDown = () => {
    wasLastInputPointer = false
  }
  const onFocus = () => {
    byPointer = wasLastInputPointer
  }
  addEventListener('pointerdown', onPointerDown, true)
  addEventListener('keydown', onKeyDown, true)
  addEventListener('focusin', onFocus, true)
}

export function isFocusedByPointer(): boolean {
  return byPointer
}
