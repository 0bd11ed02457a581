import { pastedText, printable } from './keys'
import { motionOf } from './motions'
import { autoIndent } from './operators'
import type { ViSession } from './session'
import { expandTabs } from './settings'

/** The vi keys for the terminal's arrow, Home, End, Delete and paging keys. */
export const specialKeys = new Map([
  ['\x1b[A', 'k'],
  ['\x1b[B', 'j'],
  ['\x1b[C', 'l'],
  ['\x1b[D', 'h'],
  ['\x1b[H', '0'],
  ['\x1b[F', '$'],
  ['\x1b[3~', 'x'],
  ['\x1b[5~', '\x02'],
  ['\x1b[6~', '\x06'],
])

/** Applies a key, or a pasted text, in insert mode. */
export function insertKey(session: ViSession, key: string): void {
  const { text, settings } = session
  const { row, column, line, cursor } = text
  const before = line.slice(0, column)
  const width = expandTabs(before, settings).length
  const tabWidth = settings.softtabstop || settings.tabstop
  const pasted = pastedText(key)
  if (pasted !== undefined) text.type(pasted)
  else if (key.startsWith('\x1b')) applySpecialKey(session, specialKeys.get(key) ?? '')
  else if (key === '\r') text.type(`\n${autoIndent(session, row).slice(0, column)}`)
  else if (key === '\t' && settings.expandtab && !settings.paste)
    text.type(' '.repeat(tabWidth - (width % tabWidth)))
  else if (key !== '\x7f') text.type(printable(key))
  else if (column > 0) {
    const softTab = settings.softtabstop > 0 ? before.slice(-(width % tabWidth || tabWidth)) : ''
    const [removed = ' '] = / +$/.exec(softTab) ?? /.$/su.exec(before.slice(-2)) ?? []
    text.replace({ row, column: column - removed.length }, cursor, '')
  } else if (row > 0) text.replace({ row: row - 1, column: Infinity }, cursor, '')
}

function applySpecialKey(session: ViSession, key: string): void {
  const { text } = session
  const { row, column, line, lines, cursor } = text
  if (key === 'j' || key === 'k') text.moveTo({ row: row + (key === 'j' ? 1 : -1), column }, true)
  else if (/[hl0$]/.test(key)) text.moveTo(motionOf(session, key) ?? cursor, true)
  else if (key !== 'x') return
  else if (column < line.length) text.replace(cursor, { row, column: column + 1 }, '')
  else if (row < lines.length - 1) text.replace(cursor, { row: row + 1, column: 0 }, '')
}
