import type { Editor } from './editor'
import type { Session } from './ex'

interface View {
  readonly rows: number
  readonly columns: number
  /** The buffer row that was at the top of the screen in the previous redraw. */
  readonly top: number
}

/**
 * Renders vi's whole screen, including the status line and the cursor, as terminal output. Also
 * returns the new top row.
 */
export function screenOf(
  editor: Editor,
  session: Session,
  view: View,
): { text: string; top: number } {
  const { lines, row, column, isChanged } = editor.text
  const { rows, columns } = view
  const height = Math.max(1, rows - 1)
  const top = Math.min(row, Math.max(view.top, row - height + 1))
  const at = shown((lines[row] ?? '').slice(0, column)).length
  const left = Math.max(0, at - columns + 1)
  const body = Array.from({ length: height }, (_, i) => {
    const line = lines[top + i]
    return line === undefined ? '~' : shown(line).slice(left, left + columns)
  })
  const mode = editor.mode === 'insert' ? 'I' : '-'
  const share = Math.floor(((row + 1) / lines.length) * 100)
  const name = session.path ?? 'No file'
  const status = `${mode} ${name}${isChanged ? ' [modified]' : ''} ${row + 1}/${lines.length} ${share}%`
  const isLine = editor.mode === 'line'
  const last = (isLine ? editor.typed : session.message || status).slice(0, columns - 1)
  const cursor = isLine ? [rows, last.length + 1] : [row - top + 1, at - left + 1]
  const all = [...body, last].map((line) => `${line}\x1b[K`).join('\r\n')
  return { text: `\x1b[H${all}\x1b[${cursor.join(';')}H`, top }
}

/** Replaces tabs with spaces, with a tab stop every eight columns. */
function shown(line: string): string {
  let text = ''
  for (const letter of line) text += letter === '\t' ? ' '.repeat(8 - (text.length % 8)) : letter
  return text
}
