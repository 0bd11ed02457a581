import { changesBetween } from '../../std/diff'

/** Lines `[from, to)` of the original, and the text that replaces them. */
interface Edit {
  readonly from: number
  readonly to: number
  readonly text: string
}

const linesOf = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? []
const withoutEnd = (line: string): string => line.replace(/\r?\n$/, '')

/** Line ends don't count, because the editor turns CRLF into LF. */
function editsOf(original: readonly string[], text: string): readonly Edit[] {
  const lines = linesOf(text)
  return changesBetween(original.map(withoutEnd), lines.map(withoutEnd)).map(
    ({ first: [from, to], second }) => ({ from, to, text: lines.slice(...second).join('') }),
  )
}

/**
 * Applies the edits of both texts to the original, line by line, as `git merge-file` does. Where both
 * insert lines, the user's come first. Undefined if both change one line in different ways.
 */
export function mergeEdits(original: string, user: string, command: string): string | undefined {
  const lines = linesOf(original)
  const edits = [...editsOf(lines, user), ...editsOf(lines, command)]
  edits.sort((a, b) => a.from - b.from || a.to - b.to)
  const parts: string[] = []
  let last: Edit = { from: 0, to: 0, text: '' }
  for (const edit of edits) {
    if (edit.from === last.from && edit.to === last.to && edit.text === last.text) continue
    if (edit.from < last.to) return undefined
    parts.push(lines.slice(last.to, edit.from).join(''), edit.text)
    last = edit
  }
  parts.push(lines.slice(last.to).join(''))
  return parts
    .filter((part) => part !== '')
    .reduce((text, part) => (text === '' || text.endsWith('\n') ? text : `${text}\n`) + part, '')
}
