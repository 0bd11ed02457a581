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

export interface Undone {
  readonly text: string
  /** Whether text that was written into the changed lines has gone with them. */
  readonly dropsText: boolean
}

/**
 * Takes a change out of a YAML text that has been edited since. Edits within the changed lines go with
 * them, and other edits and new documents stay. Undefined if an edit reaches from those lines into others.
 */
export function undoEdit(
  { before, after, lines }: TextChange,
  current: string,
): Undone | undefined {
  if (current === after) return { text: before, dropsText: false }
  const original = linesOf(after.replaceAll('\r\n', '\n'))
  const isChanged = (at: number) => lines.some(({ first, last }) => first <= at + 1 && at < last)
  const masked = original.map((line, at) => (isChanged(at) ? MARK : line))
  const undone = editsOf(masked, before.replaceAll('\r\n', '\n'))
  const undoneAround = ({ from, to }: Edit) =>
    undone.find((one) =>
      from === to ? one.from < from && to < one.to : one.from <= from && to <= one.to,
    )
  const kept: Edit[] = []
  let dropsText = false
  for (const edit of editsOf(original, markNewDocuments(after, current)).flatMap(lineByLine)) {
    const around = undoneAround(edit)
    const documents = edit.lines.filter(isMarked).map(unmark)
    if (!around) kept.push({ ...edit, lines: edit.lines.map(unmark) })
    else if (documents.length > 0) kept.push(insertDocuments(original, around.to, documents))
    if (around && edit.lines.some((line) => !isMarked(line) && line.trim() !== '')) dropsText = true
  }
  const text = kept.length === 0 ? before : applyEdits(original, [...undone, ...kept])
  return text === undefined ? undefined : { text, dropsText }
}

/** No line of a text begins with it, so a diff matches no marked line with an unmarked one. */
const MARK = '\0'
const isMarked = (line: string): boolean => line.startsWith(MARK)
const unmark = (line: string): string => (isMarked(line) ? line.slice(MARK.length) : line)
const isSeparator = (line: string): boolean => line.startsWith('---')
/** Each document begins with its separator, if it has one. */
const documentsOf = (text: string) => text.split(/^(?=---)/m).map(linesOf)

/**
 * Marks the lines of the documents that `earlier` didn't have. Each earlier document is recognized in
 * the one that has most of its lines, and at least half of them.
 */
function markNewDocuments(earlier: string, current: string): string {
  const documents = documentsOf(current)
  const unmatched = new Map(documents.map((lines) => [lines, new Set(lines.map(withoutEnd))]))
  for (const old of documentsOf(earlier).map((lines) => lines.map(withoutEnd))) {
    const [best] = [...unmatched]
      .map(([lines, set]) => ({ lines, shared: old.filter((line) => set.has(line)).length }))
      .sort((a, b) => b.shared - a.shared)
    if (best && best.shared >= old.length / 2) unmatched.delete(best.lines)
  }
  return documents
    .flatMap((lines) => (unmatched.has(lines) ? lines.map((line) => MARK + line) : lines))
    .join('')
}

/** Moves the documents' first separator to their end, if the document below them has none. */
function insertDocuments(original: readonly string[], at: number, lines: readonly string[]): Edit {
  if (isSeparator(original[at] ?? '---')) return { from: at, to: at, lines }
  const moved = isSeparator(lines[0]!) ? [...lines.slice(1), lines[0]!] : [...lines, '---\n']
  return { from: at, to: at, lines: moved }
}

/** Splits an edit that keeps the number of lines, unless it has a new document. */
function lineByLine(edit: Edit): readonly Edit[] {
  const { from, to, lines } = edit
  if (lines.length !== to - from || lines.some(isMarked)) return [edit]
  return lines.map((line, at) => ({ from: from + at, to: from + at + 1, lines: [line] }))
}
