import { type KeyboardEvent, type SyntheticEvent, useEffect } from 'react'
import { shellKeyboardsStore } from '../commands/shell/shell-keyboard'
import { shellStore } from '../commands/shell/shell-state'
import { useSession } from '../session/owners/contexts'
import { perSession } from '../session/owners/stores'

interface TypedAhead {
  /** Single keys and whole pastes, which the line editor treats differently. */
  readonly inputs: string[]
  /** The field's text, which follows the `inputs`. */
  text: string
}

/** What the user has typed for each shell that isn't mounted yet, by the id of its tab. */
export const typedAheadOf = perSession(() => new Map<number, TypedAhead>())

/** Readline's control characters for the keys that put no text into a field. */
const CONTROL_KEYS: { readonly [key: string]: string } = {
  Backspace: '\x7f',
  Tab: '\t',
  ArrowUp: '\x10',
  ArrowDown: '\x0e',
}

/** A loading shell gives up the focus once the user clicks or types outside the terminal. */
function useFocusRelease(isLoading: boolean): void {
  const shells = shellStore(useSession())
  useEffect(() => {
    if (!isLoading) return undefined
    const release = ({ target }: Event) => {
      const isInside = target instanceof Element && target.closest('.workspace-terminal')
      if (!isInside) shells.setState({ takesFocus: false })
    }
    const listening = new AbortController()
    for (const type of ['pointerdown', 'keydown'])
      addEventListener(type, release, { capture: true, signal: listening.signal })
    return () => listening.abort()
  }, [shells, isLoading])
}

/** Holds the focus while the terminal loads, so that no key is lost or runs a shortcut. */
export function TypeAhead() {
  const typed = typedAheadOf(useSession())
  const { current, takesFocus } = shellStore.use()
  const isMounted = shellKeyboardsStore.use((keyboards) => keyboards[current] !== undefined)
  useFocusRelease(!isMounted)
  if (isMounted || !takesFocus) return null
  const ahead = typed.get(current) ?? { inputs: [], text: '' }
  typed.set(current, ahead)
  const append = (event: SyntheticEvent<HTMLTextAreaElement>, input: string) => {
    event.preventDefault()
    ahead.inputs.push(...ahead.text, input)
    ahead.text = event.currentTarget.value = ''
  }
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    const control = event.ctrlKey && event.key === 'c' ? '\x03' : CONTROL_KEYS[event.key]
    if (control && !event.shiftKey) append(event, control)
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
      onChange={({ target }) => {
        ahead.text = target.value
      }}
      onBlur={(event) => append(event, '')}
      onPaste={(event) => append(event, event.clipboardData.getData('text/plain'))}
      onKeyDown={onKeyDown}
    />
  )
}
