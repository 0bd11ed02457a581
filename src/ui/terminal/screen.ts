import { FitAddon } from '@xterm/addon-fit'
import { type ITheme, Terminal } from '@xterm/xterm'
import { paletteOf } from '../session/view/palette'
import { SCROLLBACK_LINES } from './output-queue'
import { bracketPastes, filterKey, forwardInsertedText } from './text-input'
import { blockUnsafeSequences } from './unsafe-sequences'

/**
 * The most characters kept in xterm's live region: about 20 long lines, as many as xterm announces
 * at a time.
 */
const ANNOUNCED_LENGTH_MAX = 4_000

/** Opens an xterm terminal in the element, with unsafe escape sequences disabled. */
export function openScreen(
  container: HTMLElement,
  fontSize: number,
): { terminal: Terminal; fit: FitAddon } {
  const terminal = new Terminal({
    allowProposedApi: false,
    convertEol: false,
    cursorBlink: false,
    fontFamily: '"JetBrains Mono Variable", ui-monospace, monospace',
    fontSize,
    scrollback: SCROLLBACK_LINES,
    screenReaderMode: true,
    theme: terminalTheme(),
  })
  const fit = new FitAddon()
  terminal.loadAddon(fit)
  blockUnsafeSequences(terminal)
  terminal.open(container)
  terminal.textarea?.setAttribute('aria-label', 'Type a command')
  terminal.textarea?.setAttribute('aria-description', 'Press Shift+Tab to leave the terminal.')
  terminal.attachCustomKeyEventHandler((event) => filterKey(terminal, event))
  forwardInsertedText(terminal)
  bracketPastes(terminal, terminal.element!)
  limitAnnouncements(container)
  return { terminal, fit }
}

/**
 * xterm limits its live region for screen readers by lines only. Output without line breaks would
 * put megabytes there, and the browser takes many seconds to lay them out.
 */
function limitAnnouncements(container: HTMLElement): void {
  const region = container.querySelector('[aria-live]')
  if (!region) return
  const observer = new MutationObserver(() => {
    const text = region.textContent ?? ''
    if (text.length > ANNOUNCED_LENGTH_MAX) region.textContent = text.slice(0, ANNOUNCED_LENGTH_MAX)
  })
  observer.observe(region, { childList: true })
}

/** Returns an xterm theme built from the page's current CSS colors. */
export function terminalTheme(): ITheme {
  const palette = paletteOf(document.documentElement.dataset.theme === 'dark' ? 'dark' : 'light')
  const { red, green, amber: yellow, blue } = palette
  return {
    background: palette.stage,
    foreground: palette.ink,
    cursor: palette.accent,
    cursorAccent: palette.stage,
    selectionBackground: palette.accentSoft,
    red,
    green,
    yellow,
    blue,
    brightRed: red,
    brightGreen: green,
    brightYellow: yellow,
    brightBlue: blue,
    black: palette.muted,
    brightBlack: palette.muted,
    white: palette.ink,
    brightWhite: palette.ink,
    magenta: palette.accent,
    brightMagenta: palette.accent,
    cyan: blue,
    brightCyan: blue,
  }
}
