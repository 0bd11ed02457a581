import type { Bytes } from '../../../../../std/bytes'
import { type DiffHunk, type FileLines, prefixLine } from '../../../../../std/diff'

/** Formats a line range for diff's normal format: `3,5`, or `3` for a single line. */
function formatRange([from, to]: readonly [number, number]): string {
  if (to <= from) return String(from)
  return to - from === 1 ? String(to) : `${from + 1},${to}`
}

/**
 * diff's normal format: a header such as `2c2`, then removed lines after `<` and added lines after
 * `>`.
 */
export function formatNormalDiff(a: FileLines, b: FileLines, changes: readonly DiffHunk[]): Bytes {
  return changes
    .map(({ first, second }) => {
      const kind = first[0] === first[1] ? 'a' : second[0] === second[1] ? 'd' : 'c'
      const removed = a.slice(...first).map((line) => prefixLine('< ', line))
      const added = b.slice(...second).map((line) => prefixLine('> ', line))
      const between = kind === 'c' ? '---\n' : ''
      return `${formatRange(first)}${kind}${formatRange(second)}\n${removed.join('')}${between}${added.join('')}`
    })
    .join('')
}

/**
 * diff's side-by-side format (`-y`): two columns, with `<`, `>` or `|` between lines that differ.
 */
export function formatSideBySideDiff(
  a: FileLines,
  b: FileLines,
  changes: readonly DiffHunk[],
  width: number,
): Bytes {
  const half = Math.floor((width - 3) / 2)
  const column = Math.floor((half + 1 + 7) / 8) * 8
  const textWidth = column - 3
  const row = (left: Bytes | undefined, marker: string, right: Bytes | undefined) => {
    const leftText = (left ?? '').replace(/\n$/, '').slice(0, textWidth)
    const rightText = (right ?? '').replace(/\n$/, '').slice(0, textWidth)
    if (marker === ' ') return `${leftText}${padding(leftText.length, column)}${rightText}\n`
    const prefix = `${leftText}${padding(leftText.length, column - 2)}${marker}`
    return rightText === '' && right === undefined ? `${prefix}\n` : `${prefix}\t${rightText}\n`
  }
  let text = ''
  let index = 0
  for (const { first, second } of changes) {
    for (; index < first[0]; index++) text += row(a[index], ' ', a[index])
    const count = Math.max(first[1] - first[0], second[1] - second[0])
    for (let i = 0; i < count; i++) {
      const left = first[0] + i < first[1] ? a[first[0] + i] : undefined
      const right = second[0] + i < second[1] ? b[second[0] + i] : undefined
      text += row(left, left === undefined ? '>' : right === undefined ? '<' : '|', right)
    }
    index = first[1]
  }
  for (; index < a.length; index++) text += row(a[index], ' ', a[index])
  return text
}

/** Returns the padding from column `from` to column `to`: as many tabs as fit, then spaces. */
function padding(from: number, to: number): string {
  let at = from
  let text = ''
  while (Math.floor(at / 8) * 8 + 8 <= to) {
    at = Math.floor(at / 8) * 8 + 8
    text += '\t'
  }
  return text + ' '.repeat(Math.max(0, to - at))
}
