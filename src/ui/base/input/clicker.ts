// The keys of a presentation remote.

export type ClickerMove = 'next' | 'back'

/** `binding` is the name in a key event and for tinykeys, and `keys` the one that the user reads. */
export const CLICKER = {
  next: { binding: 'PageDown', keys: 'Page Down' },
  back: { binding: 'PageUp', keys: 'Page Up' },
} as const

/** Undefined for any other key, and with a modifier. */
export function clickerMoveOf(event: KeyboardEvent): ClickerMove | undefined {
  if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return undefined
  return (['next', 'back'] as const).find((move) => CLICKER[move].binding === event.key)
}
