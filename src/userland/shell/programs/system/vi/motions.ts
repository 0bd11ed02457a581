import type { TextBuffer } from './text-buffer'

/** The position that a vi motion moves the cursor to. */
export interface Motion {
  readonly row: number
  readonly column: number
  /** Whether an operator applied to this motion acts on whole lines. */
  readonly isLinewise?: boolean
  /** Whether an operator applied to this motion includes the character at the target position. */
  readonly isInclusive?: boolean
}

/**
 * Returns the target of a vi motion key such as `w` or `G`. Undefined if the key is not a motion.
 */
export function motionOf(
  text: TextBuffer,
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
      return { row: row + times, column: key === 'j' ? column : 0, isLinewise: true }
    case 'k':
      return { row: row - times, column, isLinewise: true }
    case '0':
      return { row, column: 0 }
    case '^':
      return { row, column: Math.max(0, line.search(/\S/)) }
    case '$':
      return { row, column: line.length }
    case 'G':
      return { row: (count ?? lines.length) - 1, column: 0, isLinewise: true }
    case 'gg':
      return { row: times - 1, column: 0, isLinewise: true }
    case 'w':
      return repeatStep(text, times, nextWord)
    case 'b':
      return repeatStep(text, times, previousWord)
    case 'e':
      return { ...repeatStep(text, times, wordEnd), isInclusive: true }
    default:
      return undefined
  }
}

type Step = (lines: readonly string[], position: Motion) => Motion

function repeatStep({ row, column, lines }: TextBuffer, times: number, step: Step): Motion {
  let position: Motion = { row, column }
  for (let i = 0; i < times; i++) position = step(lines, position)
  return position
}

const wordPattern = /\w+|[^\w\s]+/g

function nextWord(lines: readonly string[], { row, column }: Motion): Motion {
  const next = wordStarts(lines[row]).find((start) => start > column)
  if (next !== undefined) return { row, column: next }
  if (row >= lines.length - 1) return { row, column: (lines[row] ?? '').length }
  return { row: row + 1, column: wordStarts(lines[row + 1])[0] ?? 0 }
}

function previousWord(lines: readonly string[], { row, column }: Motion): Motion {
  const before = wordStarts(lines[row]).findLast((start) => start < column)
  if (before !== undefined) return { row, column: before }
  return row === 0
    ? { row, column: 0 }
    : { row: row - 1, column: wordStarts(lines[row - 1]).at(-1) ?? 0 }
}

function wordEnd(lines: readonly string[], { row, column }: Motion): Motion {
  const ends = [...(lines[row] ?? '').matchAll(wordPattern)].map(
    (word) => word.index + word[0].length - 1,
  )
  const next = ends.find((end) => end > column)
  if (next !== undefined) return { row, column: next }
  if (row >= lines.length - 1) return { row, column }
  return wordEnd(lines, { row: row + 1, column: -1 })
}

function wordStarts(line = ''): readonly number[] {
  return [...line.matchAll(wordPattern)].map(({ index }) => index)
}
