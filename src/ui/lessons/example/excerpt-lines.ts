// Writes some rows of a manifest as an excerpt, in which each has the same parents as in its file.
import { type ExcerptRow, indentOf, type Parent } from './excerpt'

export interface ExcerptLine {
  /** Undefined for a line that has only a path. */
  readonly row: ExcerptRow | undefined
  /** With its indentation. */
  readonly text: string
  /** The folded parents of the lines below, such as `spec › template`. It follows `text`. */
  readonly path?: string
  /** True if rows are left out after it. */
  readonly isBeforeGap: boolean
}

/** How far the lines below a path are indented, and how much further the rest of a wrapped line. */
export const INDENT = 2

const KEY = /^[ -]*([\w./-]+):$/
const NAMED_ITEM = /^ *- name: ([\w.-]+)$/

/** A path has no way to write a key with a value, such as `script: |`. */
export const isFoldable = ({ row, index }: Parent): boolean =>
  index !== undefined || KEY.test(row.text)

function pathOf(parents: readonly Parent[]): string {
  const steps = parents.map(({ row: { text }, index }) =>
    index === undefined ? ` › ${KEY.exec(text)?.[1]}` : `[${NAMED_ITEM.exec(text)?.[1] ?? index}]`,
  )
  return steps.join('').replace(/^ › /, '')
}

/** Returns the parents of a row that have no line of their own. They must be its outermost ones. */
export const foldedParents = (row: ExcerptRow, shown: ReadonlySet<ExcerptRow>): readonly Parent[] =>
  row.parents.filter((parent) => !shown.has(parent.row))

/** Returns the lines for the `shown` rows. The rows below one path are moved left as a whole. */
export function linesOf(
  rows: readonly ExcerptRow[],
  shown: ReadonlySet<ExcerptRow>,
): readonly ExcerptLine[] {
  const kept = rows.filter((row) => shown.has(row))
  const folded = kept.map((row) => foldedParents(row, shown))
  const inPaths = new Set(folded.flat().map(({ row }) => row))
  const isLeftOut = (row: ExcerptRow) => !shown.has(row) && !inPaths.has(row)
  return kept.flatMap((row, at) => {
    const next = kept[at + 1]
    const isBeforeGap = rows
      .slice(rows.indexOf(row) + 1, next && rows.indexOf(next))
      .some(isLeftOut)
    const parent = folded[at]!.at(-1)
    if (!parent) return { row, text: row.text, isBeforeGap }
    const margin = Math.min(
      ...kept.filter((_, one) => folded[one]!.at(-1) === parent).map(indentOf),
    )
    const line = { row, text: ' '.repeat(INDENT) + row.text.slice(margin), isBeforeGap }
    if (folded[at - 1]?.at(-1) === parent) return line
    return [{ row: undefined, text: '', path: pathOf(folded[at]!), isBeforeGap: false }, line]
  })
}

/** Returns how many lines of `lettersMax` letters a line takes, if it is wrapped between words. */
export function heightOf({ text, path }: ExcerptLine, lettersMax: number): number {
  const whole = text && path ? `${text} › ${path}` : (path ?? text)
  if (whole.length <= lettersMax) return 1
  const start = indentOf({ text }) + INDENT
  const room = Math.max(1, lettersMax - start)
  let height = 1
  let used = -INDENT - 1
  for (const word of whole.trim().split(' ')) {
    if (used + 1 + word.length <= room || used < -INDENT) used += 1 + word.length
    else [height, used] = [height + 1, word.length]
    for (; used > room; used -= room) height += 1
  }
  return height
}

/** Puts an object's only path behind its heading, if that saves a line. */
export function withJoinedPaths(
  lines: readonly ExcerptLine[],
  lettersMax: number,
): readonly ExcerptLine[] {
  const joined: ExcerptLine[] = []
  for (const [at, line] of lines.entries()) {
    const heading = lines[at - 1]
    if (line.path && heading?.row?.type === 'heading') {
      const end = lines.findIndex((one, index) => index > at && indentOf(one) === 0)
      const isOnlyPath = end < 0 || lines[end]?.row?.type === 'heading'
      const both = { ...heading, path: line.path }
      const apart = heightOf(heading, lettersMax) + heightOf(line, lettersMax)
      if (isOnlyPath && heightOf(both, lettersMax) < apart) {
        joined.splice(-1, 1, both)
        continue
      }
    }
    joined.push(line)
  }
  return joined
}
