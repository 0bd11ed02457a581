import type { ViEditor } from './editor'
import type { ViSession } from './ex'

interface Viewport {
  readonly rows: number
  readonly columns: number
  /** The buffer row that was at the top of the screen in the previous redraw. */
  readonly top: number
}

/**
 * Renders vi's whole screen, including the status line and the cursor, as terminal output. Also
 * returns the new top row.
 */
export function renderScreen(
  editor: ViEditor,
  session: ViSession,
  view: Viewport,
): { text: string; top: number } {
  const { lines, row, column, isChanged } = editor.text
  const { rows, columns } = view
  const height = Math.max(1, rows - 1)
  const top = Math.min(row, Math.max(view.top, row - height + 1))
  const cursorColumn = expandTabs((lines[row] ?? '').slice(0, column)).length
  const left = Math.max(0, cursorColumn - columns + 1)
  const body = Array.from({ length: height }, (_, i) => {
    const line = lines[top + i]
    return line === undefined ? '~' : expandTabs(line).slice(left, left + columns)
  })
  const mode = editor.mode === 'insert' ? 'I' : '-'
  const percent = Math.floor(((row + 1) / lines.length) * 100)
  const name = session.path ?? 'No file'
  const status = `${mode} ${name}${isChanged ? ' [modified]' : ''} ${row + 1}/${lines.length} ${percent}%`
  const isCommandLine = editor.mode === 'line'
  const bottomLine = (isCommandLine ? editor.pendingKeys : session.message || status).slice(
    0,
    columns - 1,
  )
  const cursor = isCommandLine
    ? [rows, bottomLine.length + 1]
    : [row - top + 1, cursorColumn - left + 1]
  const all = [...body, bottomLine].map((line) => `${line}\x1b[K`).join('\r\n')
  return { text: `\x1b[H${all}\x1b[${cursor.join(';')}H`, top }
}

/** Replaces tabs with spaces, with a tab stop every eight columns. */
function expandTabs(line: string): string {
  let text = ''
  for (const char of line) text += char === '\t' ? ' '.repeat(8 - (text.length % 8)) : char
  return text
}
