// Splits a terminal's input into vi's keystrokes.

import type { Task } from '../../../../../sim/task'
import { textOf } from '../../../../../std/bytes'
import type { Input } from '../../../streams'

/** The page's terminal sends pasted text between the markers of xterm's bracketed paste. */
const pasteStart = '\x1b[200~'
const pasteEnd = '\x1b[201~'

/** Matches one keystroke: a paste, an escape sequence such as an arrow key's, or one character. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences start with ESC
const keyPattern = /\x1b(?:\[200~[^\x1b]*\x1b\[201~|\[[\d;]*[~A-Z]|O[A-DFH])|[\s\S]/gu

/** Reads what was typed, including the rest of a paste that arrives in parts. Empty at the end. */
export function* readTyped(keys: Input): Task<string> {
  let typed = yield* keys.read()
  while (typed.lastIndexOf(pasteStart) > typed.lastIndexOf(pasteEnd)) {
    const more = yield* keys.read()
    if (more === '' || more === '\x03') return more
    typed += more
  }
  return textOf(typed)
}

/** In insert mode, a paste from a terminal without the markers stays whole too. */
export function keysOf(typed: string, isInsertMode: boolean): readonly string[] {
  if (isInsertMode && /^[\P{Cc}\t\r\n]{2,}$/u.test(typed)) return [typed]
  return (typed.match(keyPattern) ?? []).map((key) =>
    key.replace('\x1bO', '\x1b[').replace(/^\n/, '\r').replace(/^[\b]/, '\x7f'),
  )
}

/** Returns the text of a paste. Undefined for any other keystroke. */
export const pastedText = (key: string): string | undefined =>
  key.startsWith(pasteStart) ? printable(key.slice(pasteStart.length, -pasteEnd.length)) : undefined

/** Normalizes line breaks, and removes the other control characters except tabs. */
export const printable = (text: string): string =>
  text.replace(/\r\n?/g, '\n').replace(/[^\P{Cc}\t\n]/gu, '')
