import { changesBetween } from '#engine/std/diff'

/** One line of a unified diff. */
export interface DiffLine {
  readonly kind: 'same' | 'added' | 'removed'
  readonly text: string
}

/**
 * The most edits that the diff searches for: enough to replace every line of a 2,000-line manifest.
 */
const editsMax = 4_000

/** All lines of both strings, in the order of a unified diff. */
export function lineDiff(before: string, after: string): readonly DiffLine[] {
  const a = linesOf(before)
  const b = linesOf(after)
  const lines: DiffLine[] = []
  const append = (kind: DiffLine['kind'], texts: readonly string[]) => {
    for (const text of texts) lines.push({ kind, text })
  }
  let end = 0
  for (const { first, second } of changesBetween(a, b, editsMax)) {
    append('same', a.slice(end, first[0]))
    append('removed', a.slice(...first))
    append('added', b.slice(...second))
    end = first[1]
  }
  append('same', a.slice(end))
  return lines
}

function linesOf(text: string): readonly string[] {
  const lines = text.split('\n')
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines
}
