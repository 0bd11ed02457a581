/**
 * Whether the focused element received focus from the pointer. `:focus-visible` is no help in a key
 * handler, because the key press itself turns it on.
 */
let byPointer = false
let wasLastInputPointer = false

addEventListener(
  'pointerdown',
  () => {
    wasLastInputPointer = true
    byPointer = true
  },
  true,
)
addEventListener(
  'keydown',
  () => {
    wasLastInputPointer = false
  },
  true,
)
addEventListener(
  'focusin',
  () => {
    byPointer = wasLastInputPointer
  },
  true,
)

export function isFocusedByPointer(): boolean {
  return byPointer
}
