// Input that xterm.js drops or misreads: text without key events, and the clipboard's shortcuts.
import type { Terminal } from '@xterm/xterm'
import { copyText } from '../base/sharing/clipboard'

/** The `keyCode` of a key that an input method handles. xterm reads its text from the textarea. */
const INPUT_METHOD_KEY = 229

/**
 * Forwards text from dictation, emoji panels and text expanders. In `screenReaderMode`, xterm
 * ignores `input` events, because it has already sent the text of those that follow a key.
 */
export function forwardInsertedText(terminal: Terminal): void {
  const { element, textarea } = terminal
  let isSent = false
  const reset = () => {
    isSent = false
  }
  const onKeyDown = ({ keyCode }: KeyboardEvent) => {
    isSent = keyCode === INPUT_METHOD_KEY
  }
  // Capturing on the ancestor makes this listener run before xterm's.
  element?.addEventListener('keydown', onKeyDown, { capture: true })
  terminal.onKey(() => {
    isSent = true
  })
  textarea?.addEventListener('keyup', reset)
  textarea?.addEventListener('blur', reset)
  textarea?.addEventListener('input', (event) => {
    const { inputType, data, isComposing } = event as InputEvent
    if (inputType === 'insertText' && data && !isComposing && !isSent) terminal.paste(data)
    reset()
  })
}

/**
 * Sends a paste to a full-screen program between the markers of xterm's bracketed paste, so that vi
 * doesn't run it as commands. Programs can't request that themselves (`unsafe-sequences.ts`).
 */
export function bracketPastes(terminal: Terminal, container: HTMLElement): void {
  const onPaste = (event: ClipboardEvent) => {
    if (terminal.buffer.active.type !== 'alternate') return
    event.preventDefault()
    event.stopPropagation()
    // Without ESC, the text can't contain the end marker.
    const text = event.clipboardData?.getData('text/plain').replaceAll('\x1b', '')
    if (text) terminal.input(`\x1b[200~${text}\x1b[201~`)
  }
  container.addEventListener('paste', onPaste, { capture: true })
}

/** Whether the screen shows vi in normal or visual mode. Its last row has the mode or the command line. */
function isViAwaitingCommand({ buffer, rows }: Terminal): boolean {
  const screen = buffer.active
  if (screen.type !== 'alternate' || screen.cursorY === rows - 1) return false
  return !screen
    .getLine(rows - 1)
    ?.translateToString()
    .startsWith('-- INSERT --')
}

/**
 * Returns whether xterm should handle a key. Cmd+K is left to the command palette, and Ctrl+Shift+V
 * to the browser, which pastes. So is Ctrl+V, except where it selects a block in vi. Ctrl+C copies
 * while text is selected, as in Windows Terminal.
 */
export function filterKey(terminal: Terminal, event: KeyboardEvent): boolean {
  const key = event.key.toLowerCase()
  if (event.metaKey) return key !== 'k'
  if (!event.ctrlKey || event.altKey || navigator.platform.startsWith('Mac')) return true
  // `code` identifies the key on layouts without Latin letters.
  const letter = /^[a-z]$/.test(key) ? key : event.code.replace('Key', '').toLowerCase()
  if (letter === 'v') return !event.shiftKey && isViAwaitingCommand(terminal)
  if (letter !== 'c' || !terminal.hasSelection() || event.type !== 'keydown') return true
  event.preventDefault()
  void copyText(terminal.getSelection())
  terminal.clearSelection()
  return false
}
