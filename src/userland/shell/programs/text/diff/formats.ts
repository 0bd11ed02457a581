import type { Change } from '../../../../../api/machinery/diff'
import type { Bytes } from '../../../../files/bytes'

/** The lines of a file, each with its newline. The last line may have none. */
export type FileLines = readonly Bytes[]

const noEnd = '\\ No newline at end of file\n'

function marked(mark: string, line: Bytes | undefined): Bytes {
  return `${mark}${line}${line?.endsWith('\n') ? '' : `\n${noEnd}`}`
}

/** Formats a line range for diff's normal format: `3,5`, or `3` for a single line. */
function span([from, to]: readonly [number, number]): string {
  if (to <= from) return String(from)
  return to - from === 1 ? String(to) : `${from + 1},${to}`
}

/**
 * diff's normal format: a header such as `2c2`, then removed lines after `<` and added lines after
 * `>`.
 */
export function plain(a: FileLines, b: FileLines, changes: readonly Change[]): Bytes {
  return changes
    .map(({ first, second }) => {
      const kind = first[0] === first[1] ? 'a' : second[0] === second[1] ? 'd' : 'c'
      const gone = a.slice(...first).map((line) => marked('< ', line))
      const come = b.slice(...second).map((line) => marked('> ', line))
      const between = kind === 'c' ? '---\n' : ''
      return `${span(first)}${kind}${span(second)}\n${gone.join('')}${between}${come.join('')}`
    })
    .join('')
}

/** Groups changes into hunks. Two changes share a hunk if their context lines touch or overlap. */
function hunks(changes: readonly Change[], around: number): Change[][] {
  const all: Change[][] = []
  for (const change of changes) {
    const last = all.at(-1)?.at(-1)
    if (last && change.first[0] - last.first[1] <= around * 2) all.at(-1)?.push(change)
    else all.push([change])
  }
  return all
}

/**
 * diff's unified format (`-u`): context lines, with `-` before removed lines and `+` before added
 * lines.
 */
export function unified(
  a: FileLines,
  b: FileLines,
  changes: readonly Change[],
  around: number,
): Bytes {
  const place = (from: number, count: number) => {
    if (count === 1) return String(from + 1)
    return `${count === 0 ? from : from + 1},${count}`
  }
  return hunks(changes, around)
    .map((hunk) => {
      const [first, last] = [hunk[0] as Change, hunk.at(-1) as Change]
      const before = Math.min(around, first.first[0])
      const after = Math.min(around, a.length - last.first[1])
      const [from, to] = [first.first[0] - before, last.first[1] + after]
      const [otherFrom, otherTo] = [first.second[0] - before, last.second[1] + after]
      let at = from
      let text = `@@ -${place(from, to - from)} +${place(otherFrom, otherTo - otherFrom)} @@\n`
      for (const { first: gone, second: come } of hunk) {
        for (; at < gone[0]; at++) text += marked(' ', a[at])
        for (; at < gone[1]; at++) text += marked('-', a[at])
        for (const line of b.slice(...come)) text += marked('+', line)
      }
      for (; at < to; at++) text += marked(' ', a[at])
      return text
    })
    .join('')
}

/**
 * diff's side-by-side format (`-y`): two columns, with `<`, `>` or `|` between lines that differ.
 */
export function sideBySide(
  a: FileLines,
  b: FileLines,
  changes: readonly Change[],
  width: number,
): Bytes {
  const half = Math.floor((width - 3) / 2)
  const column = Math.floor((half + 1 + 7) / 8) * 8
  const room = column - 3
  const row = (left: Bytes | undefined, mark: string, right: Bytes | undefined) => {
    const shown = (left ?? '').replace(/\n$/, '').slice(0, room)
    const text = (right ?? '').replace(/\n$/, '').slice(0, room)
    if (mark === ' ') return `${shown}${tabs(shown.length, column)}${text}\n`
    const front = `${shown}${tabs(shown.length, column - 2)}${mark}`
    return text === '' && right === undefined ? `${front}\n` : `${front}\t${text}\n`
  }
  let text = ''
  let at = 0
  for (const { first, second } of changes) {
    for (; at < first[0]; at++) text += row(a[at], ' ', a[at])
    const count = Math.max(first[1] - first[0], second[1] - second[0])
    for (let i = 0; i < count; i++) {
      const left = first[0] + i < first[1] ? a[first[0] + i] : undefined
      const right = second[0] + i < second[1] ? b[second[0] + i] : undefined
      text += row(left, left === undefined ? '>' : right === undefined ? '<' : '|', right)
    }
    at = first[1]
  }
  for (; at < a.length; at++) text += row(a[at], ' ', a[at])
  return text
}

/** Returns the padding from column `from` to column `to`: as many tabs as fit, then spaces. */
function tabs(from: number, to: number): string {
  let at = from
  let text = ''
  while (Math.floor(at / 8) * 8 + 8 <= to) {
    at = Math.floor(at / 8) * 8 + 8
    text += '\t'
  }
  return text + ' '.repeat(Math.max(0, to - at))
}
