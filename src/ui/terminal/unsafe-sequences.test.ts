// @vitest-environment jsdom
import { Terminal } from '@xterm/xterm'
import { expect, it } from 'vitest'
import { blockUnsafeSequences } from './unsafe-sequences'

/**
 * Writes a string to a restricted terminal. Returns its side effects and the first line on the
 * screen.
 */
async function print(text: string) {
  const terminal = new Terminal({ cols: 40, rows: 4, allowProposedApi: true })
  blockUnsafeSequences(terminal)
  const effects: string[] = []
  terminal.onTitleChange((title) => effects.push(`title ${title}`))
  terminal.onData((typed) => effects.push(`typed ${JSON.stringify(typed)}`))
  terminal.onBinary((typed) => effects.push(`typed ${JSON.stringify(typed)}`))
  terminal.onResize(() => effects.push('resized'))
  await new Promise<void>((resolve) => terminal.write(text, resolve))
  const { mouseTrackingMode, bracketedPasteMode, sendFocusMode } = terminal.modes
  if (mouseTrackingMode !== 'none' || bracketedPasteMode || sendFocusMode)
    effects.push('input mode changed')
  const first = terminal.buffer.active.getLine(0)
  // A hyperlink is detectable only through xterm's private link ID on its cells.
  const cell = first?.getCell(0) as unknown as { extended?: { urlId: number } } | undefined
  if (cell?.extended?.urlId) effects.push('link')
  const firstLine = first?.translateToString(true)
  terminal.dispose()
  return { effects, shown: firstLine }
}

it.each([
  ['the title', '\x1b]0;evil\x07\x1b]2;evil\x1b\\'],
  ['the clipboard', '\x1b]52;c;cm0gLXJmIH4=\x07\x1b]52;c;?\x07'],
  ['links', '\x1b]8;;https://evil.example\x07'],
  ['colors', '\x1b]4;1;?\x07\x1b]10;?\x07\x1b]11;#ff0000\x07'],
  ['the input', '\x1b[c\x1b[>c\x1b[5n\x1b[6n\x1b[?6n\x1b[18t\x1b[?1$p\x1bP$qm\x1b\\\x05'],
  ['the mouse and pasting', '\x1b[?1003h\x1b[?1006h\x1b[?1004h\x1b[?2004h'],
  ['the size', '\x1b[8;900;900t\x1b[?3h'],
  ['CPU time', [...'LMSTIZ'].map((final) => `\x1b[2147483647${final}`).join('')],
  ['memory use', 'x\x1b[2147483647b\b'],
])('output cannot affect %s', async (_, text) => {
  expect(await print(`${text}ok`)).toEqual({ effects: [], shown: 'ok' })
})

it('output can still move the cursor, scroll and set text colors', async () => {
  expect(await print('one\r\n\x1b[1S\x1b[1;1H\x1b[32mtwo\x1b[2b')).toEqual({
    effects: [],
    shown: 'twooo',
  })
})
