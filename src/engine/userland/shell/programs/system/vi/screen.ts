import type { ViEditor } from './editor'
import { expandTabs, type ViSettings } from './settings'

interface Viewport {
  readonly columns: number
  /** The buffer row that was at the top of the screen in the previous redraw. */
  readonly top: number
}

/**
 * Renders vi's whole screen, including the status line and the cursor, as terminal output. Also
 * returns the new top row.
 */
export function renderScreen(editor: ViEditor, view: Viewport): { text: string; top: number } {
  const { height, session } = editor
  const { settings } = session
  const { lines, line, row, column } = session.text
  // Like Vim, scroll by a row to a neighbor of the screen, and center any other row.
  const isNear = row >= view.top - 1 && row <= view.top + height
  const centered = Math.max(0, Math.min(row - (height >> 1), lines.length - height))
  const top = isNear ? Math.min(row, Math.max(view.top, row - height + 1)) : centered
  const gutter = settings.number ? Math.max(3, String(lines.length).length) + 1 : 0
  const width = view.columns - gutter - 1
  const cursorColumn = visibleText(line.slice(0, column), settings).length
  const left = Math.max(0, cursorColumn - width + 1)
  const body = Array.from({ length: height }, (_, index) => {
    const line = lines[top + index]
    if (line === undefined) return '~'
    const number = gutter > 0 ? `\x1b[2m${`${top + index + 1} `.padStart(gutter)}\x1b[0m` : ''
    const shown = (visibleText(line, settings) + (settings.list ? '$' : '')).slice(
      left,
      left + width,
    )
    const [start, end] = selectedColumns(editor, top + index).map((column) =>
      Math.max(0, visibleText(line.slice(0, column), settings).length - left),
    )
    if (start === undefined || line.length < (editor.block?.left ?? 0)) return number + shown
    const selected = `\x1b[7m${shown.slice(start, end) || ' '}\x1b[0m`
    return number + shown.slice(0, start) + selected + shown.slice(end)
  })
  const isCommandLine = editor.mode === 'command line'
  const bottomLine = isCommandLine
    ? visibleText(editor.pendingKeys, settings).slice(1 - view.columns)
    : statusLine(editor, view.columns - 1)
  const cursor = isCommandLine
    ? [height + 1, bottomLine.length + 1]
    : [row - top + 1, gutter + cursorColumn - left + 1]
  const all = [...body, bottomLine].map((line) => `${line}\x1b[K`).join('\r\n')
  return { text: `\x1b[H${all}\x1b[${cursor.join(';')}H`, top }
}

/** Returns where the selection starts and ends in a row. Empty if it doesn't touch the row. */
function selectedColumns({ selection, block }: ViEditor, row: number): readonly number[] {
  if (!selection || row < selection.from.row || row > selection.to.row) return []
  if (block) return [block.left, block.right]
  const { from, to, isLinewise } = selection
  return [
    row === from.row && !isLinewise ? from.column : 0,
    row === to.row && !isLinewise ? to.column : Infinity,
  ]
}

function statusLine({ mode, selection, block, session }: ViEditor, width: number): string {
  const { text, path = '[No Name]', message, settings } = session
  if (message) return visibleText(message, settings).slice(0, width)
  let label = visibleText(path, settings) + (text.isChanged ? ' [+]' : '')
  if (mode === 'insert') label = '-- INSERT --'
  else if (block) label = '-- VISUAL BLOCK --'
  else if (selection) label = selection.isLinewise ? '-- VISUAL LINE --' : '-- VISUAL --'
  const ruler = `  ${text.row + 1},${text.column + 1}`
  return (label.padEnd(width - ruler.length) + ruler).slice(-width)
}

/** Expands tabs, and shows other control characters as `^M`, so that they can't act on the terminal. */
function visibleText(line: string, settings: ViSettings): string {
  const controls = settings.list ? /\p{Cc}/gu : /[^\P{Cc}\t]/gu
  const caret = (control: string) => `^${String.fromCharCode(control.charCodeAt(0) ^ 0x40)}`
  return expandTabs(line.replace(controls, caret), settings)
}
