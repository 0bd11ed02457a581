/**
 * Whether the focused element received focus from the pointer. `:focus-visible` is no help in a key
 * handler, because the key press itself turns it on.
 */
let byPointer = false
let pointerLast = false

addEventListener(
  'pointerdown',
  () => {
    pointerLast = true
    byPointer = true
  },
  true,
)
addEventListener(
  'keydown',
  () => {
    pointerLast = false
  },
  true,
)
addEventListener(
  'focusin',
  () => {
    byPointer = pointerLast
  },
  true,
)

export function isFocusedByPointer(): boolean {
  return byPointer
}
