import { diffArrays } from 'diff/lib/diff/array.js'

/** A range of lines in the first file, and the range that replaces it in the second: `[from, to)`. */
export interface DiffHunk {
  readonly first: readonly [number, number]
  readonly second: readonly [number, number]
}

/**
 * The shortest edit script from `a` to `b` (Myers, 1986). Time and memory grow with the square of the
 * number of edits, so beyond `editsMax` everything between the common prefix and suffix is one change.
 */
export function changesBetween(
  a: readonly string[],
  b: readonly string[],
  editsMax = 1_500,
): DiffHunk[] {
  let head = 0
  while (head < a.length && head < b.length && a[head] === b[head]) head++
  let tail = 0
  const most = Math.min(a.length, b.length) - head
  while (tail < most && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++
  const middle = [a.slice(head, a.length - tail), b.slice(head, b.length - tail)] as const
  const [removedInMiddle, addedInMiddle] = markChanges(...middle, editsMax)
  const removed = [
    ...new Array(head).fill(false),
    ...removedInMiddle,
    ...new Array(tail).fill(false),
  ]
  const added = [...new Array(head).fill(false), ...addedInMiddle, ...new Array(tail).fill(false)]
  slide(a, removed, added)
  slide(b, added, removed)
  return runsOf(removed, added)
}

/** Marks the lines removed from `a` and the lines added to `b`. */
function markChanges(
  a: readonly string[],
  b: readonly string[],
  editsMax: number,
): readonly [boolean[], boolean[]] {
  const removed: boolean[] = new Array(a.length).fill(true)
  const added: boolean[] = new Array(b.length).fill(true)
  let [i, j] = [0, 0]
  // Never pass `timeout`, which would make the result depend on the host's clock.
  for (const part of diffArrays([...a], [...b], { maxEditLength: editsMax }) ?? []) {
    if (!part.added) removed.fill(part.removed, i, i + part.count)
    if (!part.removed) added.fill(part.added, j, j + part.count)
    i += part.added ? 0 : part.count
    j += part.removed ? 0 : part.count
  }
  return [removed, added]
}

/** Shifts each run of changed lines as far down as it can go, like GNU diff's `shift_boundaries`. */
function slide(lines: readonly string[], changed: boolean[], other: readonly boolean[]): void {
  let j = 0
  for (let i = 0; i < lines.length; i++) {
    if (!changed[i]) {
      while (other[j]) j++
      j++
      continue
    }
    let begin = i
    while (changed[i]) i++
    // Don't shift a block of changed lines that lines up with a change in the other file.
    while (!other[j] && i < lines.length && lines[begin] === lines[i]) {
      changed[begin++] = false
      changed[i++] = true
      j++
      while (changed[i]) i++
    }
    i--
  }
}

function runsOf(removed: readonly boolean[], added: readonly boolean[]): DiffHunk[] {
  const changes: DiffHunk[] = []
  let i = 0
  let j = 0
  while (i < removed.length || j < added.length) {
    if (!removed[i] && !added[j]) {
      i++
      j++
      continue
    }
    const [from, to] = [i, j]
    while (removed[i]) i++
    while (added[j]) j++
    changes.push({ first: [from, i], second: [to, j] })
  }
  return changes
}

/** The lines of a file, each with its newline. The last line may have none. */
export type FileLines = readonly string[]

const noNewlineNotice = '\\ No newline at end of file\n'

export function prefixLine(prefix: string, line: string | undefined): string {
  return `${prefix}${line}${line?.endsWith('\n') ? '' : `\n${noNewlineNotice}`}`
}

/** Groups changes into hunks. Two changes share a hunk if their context lines touch or overlap. */
function hunks(changes: readonly DiffHunk[], contextLines: number): DiffHunk[][] {
  const all: DiffHunk[][] = []
  for (const change of changes) {
    const last = all.at(-1)?.at(-1)
    if (last && change.first[0] - last.first[1] <= contextLines * 2) all.at(-1)?.push(change)
    else all.push([change])
  }
  return all
}

/**
 * diff's unified format (`-u`): context lines, with `-` before removed lines and `+` before added
 * lines.
 */
export function formatUnifiedDiff(
  a: FileLines,
  b: FileLines,
  changes: readonly DiffHunk[],
  contextLines: number,
): string {
  const formatHunkRange = (from: number, count: number) => {
    if (count === 1) return String(from + 1)
    return `${count === 0 ? from : from + 1},${count}`
  }
  return hunks(changes, contextLines)
    .map((hunk) => {
      const [first, last] = [hunk[0] as DiffHunk, hunk.at(-1) as DiffHunk]
      const before = Math.min(contextLines, first.first[0])
      const after = Math.min(contextLines, a.length - last.first[1])
      const [from, to] = [first.first[0] - before, last.first[1] + after]
      const [otherFrom, otherTo] = [first.second[0] - before, last.second[1] + after]
      let index = from
      let text = `@@ -${formatHunkRange(from, to - from)} +${formatHunkRange(otherFrom, otherTo - otherFrom)} @@\n`
      for (const { first: removed, second: added } of hunk) {
        for (; index < removed[0]; index++) text += prefixLine(' ', a[index])
        for (; index < removed[1]; index++) text += prefixLine('-', a[index])
        for (const line of b.slice(...added)) text += prefixLine('+', line)
      }
      for (; index < to; index++) text += prefixLine(' ', a[index])
      return text
    })
    .join('')
}
