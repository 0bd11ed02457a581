import type { EditedText } from './text'

/** The position that a vi motion moves the cursor to. */
export interface Motion {
  readonly row: number
  readonly column: number
  /** Whether an operator applied to this motion acts on whole lines. */
  readonly takesLines?: boolean
  /** Whether an operator applied to this motion includes the character at the target position. */
  readonly takesLast?: boolean
}

/**
 * Returns the target of a vi motion key such as `w` or `G`. Undefined if the key is not a motion.
 */
export function motionOf(
  text: EditedText,
  key: string,
  count: number | undefined,
): Motion | undefined {
  const { row, column, lines, line } = text
  const times = count ?? 1
  switch (key) {
    case 'h':
      return { row, column: Math.max(0, column - times) }
    case 'l':
    case ' ':
      return { row, column: Math.min(line.length, column + times) }
    case 'j':
    case '\r':
      return { row: row + times, column: key === 'j' ? column : 0, takesLines: true }
    case 'k':
      return { row: row - times, column, takesLines: true }
    case '0':
      return { row, column: 0 }
    case '^':
      return { row, column: Math.max(0, line.search(/\S/)) }
    case '$':
      return { row, column: line.length }
    case 'G':
      return { row: (count ?? lines.length) - 1, column: 0, takesLines: true }
    case 'gg':
      return { row: times - 1, column: 0, takesLines: true }
    case 'w':
      return repeated(text, times, nextWord)
    case 'b':
      return repeated(text, times, wordBefore)
    case 'e':
      return { ...repeated(text, times, wordEnd), takesLast: true }
    default:
      return undefined
  }
}

type Step = (lines: readonly string[], at: Motion) => Motion

function repeated({ row, column, lines }: EditedText, times: number, step: Step): Motion {
  let at: Motion = { row, column }
  for (let i = 0; i < times; i++) at = step(lines, at)
  return at
}

const words = /\w+|[^\w\s]+/g

function nextWord(lines: readonly string[], { row, column }: Motion): Motion {
  const next = starts(lines[row]).find((start) => start > column)
  if (next !== undefined) return { row, column: next }
  if (row >= lines.length - 1) return { row, column: (lines[row] ?? '').length }
  return { row: row + 1, column: starts(lines[row + 1])[0] ?? 0 }
}

function wordBefore(lines: readonly string[], { row, column }: Motion): Motion {
  const before = starts(lines[row]).findLast((start) => start < column)
  if (before !== undefined) return { row, column: before }
  return row === 0
    ? { row, column: 0 }
    : { row: row - 1, column: starts(lines[row - 1]).at(-1) ?? 0 }
}

function wordEnd(lines: readonly string[], { row, column }: Motion): Motion {
  const ends = [...(lines[row] ?? '').matchAll(words)].map(
    (word) => word.index + word[0].length - 1,
  )
  const next = ends.find((end) => end > column)
  if (next !== undefined) return { row, column: next }
  if (row >= lines.length - 1) return { row, column }
  return wordEnd(lines, { row: row + 1, column: -1 })
}

function starts(line = ''): readonly number[] {
  return [...line.matchAll(words)].map(({ index }) => index)
}
