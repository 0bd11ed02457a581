import type { KeyboardEvent } from 'react'
import { shellKeyboardsStore } from '../commands/shell/shell-keyboard'
import { shellStore } from '../commands/shell/shell-state'
import { useSession } from '../session/owners/contexts'
import { perSession } from '../session/owners/stores'

/** What the user has typed for each shell that isn't mounted yet, by the id of its tab. */
export const typedAheadOf = perSession(() => new Map<number, string>())

/** Readline's control characters for the keys that put no text into a field. */
const CONTROL_KEYS: { readonly [key: string]: string } = {
  Tab: '\t',
  ArrowUp: '\x10',
  ArrowDown: '\x0e',
}

/** Holds the focus while the terminal loads, so that no key is lost or runs a shortcut. */
export function TypeAhead() {
  const typed = typedAheadOf(useSession())
  const { current, takesFocus } = shellStore.use()
  const isMounted = shellKeyboardsStore.use((keyboards) => keyboards[current] !== undefined)
  if (isMounted || !takesFocus) return null
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    const control = event.ctrlKey && event.key === 'c' ? '\x03' : CONTROL_KEYS[event.key]
    if (!control || event.shiftKey) return
    event.preventDefault()
    event.currentTarget.value += control
    typed.set(current, event.currentTarget.value)
  }
  return (
    <textarea
      key={current}
      // biome-ignore lint/a11y/noAutofocus: the user has just opened the terminal
      autoFocus
      autoCapitalize="off"
      autoCorrect="off"
      className="sr-only"
      aria-label="Input for the shell, which is loading"
      onChange={({ target }) => typed.set(current, target.value)}
      onKeyDown={onKeyDown}
    />
  )
}
