// Combines two changes of one text, line by line.
import { changesBetween } from './diff'

/** Lines `[from, to)` of the original, and the lines that replace them. */
interface Edit {
  readonly from: number
  readonly to: number
  readonly lines: readonly string[]
}

const linesOf = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? []
const withoutEnd = (line: string): string => line.replace(/\r?\n$/, '')

/** Line ends don't count, because the editor turns CRLF into LF. */
function editsOf(original: readonly string[], text: string): readonly Edit[] {
  const lines = linesOf(text)
  return changesBetween(original.map(withoutEnd), lines.map(withoutEnd)).map(
    ({ first: [from, to], second }) => ({ from, to, lines: lines.slice(...second) }),
  )
}

/** Undefined if two edits change one line in different ways. */
function applyEdits(original: readonly string[], edits: readonly Edit[]): string | undefined {
  const idOf = ({ from, to, lines }: Edit) => `${from} ${to} ${lines.join('')}`
  const distinct = [...new Map(edits.map((edit) => [idOf(edit), edit])).values()]
  const parts: (readonly string[])[] = []
  let end = 0
  for (const { from, to, lines } of distinct.sort((a, b) => a.from - b.from || a.to - b.to)) {
    if (from < end) return undefined
    parts.push(original.slice(end, from), lines)
    end = to
  }
  const merged = [...parts.flat(), ...original.slice(end)]
  const ended = (line: string, at: number) =>
    at === merged.length - 1 || line.endsWith('\n') ? line : `${line}\n`
  return merged.map(ended).join('')
}

/**
 * Applies the edits of both texts to the original, as `git merge-file` does. Where both insert lines,
 * the user's come first. Undefined if both change one line in different ways.
 */
export function mergeEdits(original: string, user: string, command: string): string | undefined {
  const lines = linesOf(original)
  return applyEdits(lines, [...editsOf(lines, user), ...editsOf(lines, command)])
}

export interface TextChange {
  readonly before: string
  readonly after: string
  /** The new and the changed lines of `after`, counted from 1. A diff could mistake them for old ones. */
  readonly lines: readonly { readonly first: number; readonly last: number }[]
}

/**
 * Takes a change out of a text that has been edited since. Edits within the changed lines go with
 * them, and the others stay. Undefined if an edit reaches from those lines into others.
 */
export function undoEdit(
  { before, after, lines }: TextChange,
  current: string,
): string | undefined {
  if (current === after) return before
  const original = linesOf(after.replaceAll('\r\n', '\n'))
  const isChanged = (at: number) => lines.some(({ first, last }) => first <= at + 1 && at < last)
  const masked = original.map((line, at) => (isChanged(at) ? '\0' : line))
  const undone = editsOf(masked, before.replaceAll('\r\n', '\n'))
  const isWithinUndone = ({ from, to }: Edit) =>
    undone.some((one) =>
      from === to ? one.from < from && to < one.to : one.from <= from && to <= one.to,
    )
  const later = editsOf(original, current).flatMap(lineByLine)
  const kept = later.filter((edit) => !isWithinUndone(edit))
  return kept.length === 0 ? before : applyEdits(original, [...undone, ...kept])
}

/** Splits an edit that keeps the number of lines. */
function lineByLine(edit: Edit): readonly Edit[] {
  const { from, to, lines } = edit
  if (lines.length !== to - from) return [edit]
  return lines.map((line, at) => ({ from: from + at, to: from + at + 1, lines: [line] }))
}
