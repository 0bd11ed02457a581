/**
 * Whether the focused element received focus from the pointer. `:focus-visible` is no help in a key
 * handler, because the key press itself turns it on.
 */
let byPointer = false
let wasLastInputPointer = false
let wasLastInputTouch = false

/** Starts the tracking, once for the document. */
export function trackModality(): void {
  const onPointerDown = ({ pointerType }: PointerEvent) => {
    wasLastInputPointer = true
    wasLastInputTouch = pointerType === 'touch' || pointerType === 'pen'
    byPointer = true
  }
  const onKeyDown = () => {
    wasLastInputPointer = false
    wasLastInputTouch = false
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

/** Whether the latest input was a tap. Focusing a text field would then open the on-screen keyboard. */
export function isUsingTouch(): boolean {
  return wasLastInputTouch
}
