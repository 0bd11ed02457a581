// Lets other features type into the terminal's shells without importing the terminal.

import { sessionStore } from '../../session/owners/stores'
import type { Session } from '../../session/session'
import { shellStore } from './shell-state'

export interface ShellKeyboard {
  /** Whether the shell is starting or at its prompt, so that it runs no command. */
  readonly isIdle: boolean
  /** Resolves at the shell's prompt. False if the shell ended or the user pressed Ctrl+C. */
  waitForPrompt(): Promise<boolean>
  /** Replaces what the user has typed with `line`, and presses Enter. */
  typeLine(line: string): void
  /** Presses Ctrl+C. */
  interrupt(): void
  /** Calls `listener` with the shell's raw output. Returns a function that unsubscribes. */
  subscribeOutput(listener: (bytes: Uint8Array) => void): () => void
}

/** The keyboard of each shell that is mounted, by the id of its tab. */
export const shellKeyboardsStore = sessionStore<{
  readonly [tab: number]: ShellKeyboard | undefined
}>(() => ({}))

/** The tab of a shell on the user's computer that runs no command. Undefined if there is none. */
export function findIdleShell(session: Session): number | undefined {
  const { tabs, current } = shellStore(session).getState()
  const keyboards = shellKeyboardsStore(session).getState()
  const idle = tabs.filter(({ id, target }) => !target && keyboards[id]?.isIdle !== false)
  return (idle.find(({ id }) => id === current) ?? idle[0])?.id
}

export function waitForKeyboard(session: Session, tab: number): Promise<ShellKeyboard> {
  return new Promise((resolve) => {
    const check = () => {
      const keyboard = shellKeyboardsStore(session).getState()[tab]
      if (!keyboard) return
      unsubscribe()
      resolve(keyboard)
    }
    const unsubscribe = shellKeyboardsStore(session).subscribe(check)
    check()
  })
}
