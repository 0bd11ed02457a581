import type { Task } from '../../../../sim/task'
import { type Bytes, textOf } from '../../../../std/bytes'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { eachLine } from './inputs'
import { withMemoryTracker } from './memory'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'tc:s:o:xN:R:l:nLJd',
  long: {
    table: 't',
    'output-width': 'c',
    separator: 's',
    'output-separator': 'o',
    fillrows: 'x',
    'table-columns': 'N',
    'table-right': 'R',
    'table-columns-limit': 'l',
    'table-noheadings': 'd',
    'keep-empty-lines': 'L',
  },
  ignored: 'n J',
  usage: '[options] [<file>...]',
}
const tabWidth = 8

/**
 * util-linux's `column`: arranges lines in columns or, with `-t`, aligns their fields as a table.
 */
export const column = withMemoryTracker(function* column(process, memory) {
  const options = yield* parseProgramFlags(process, rules)
  if (typeof options === 'number') return options
  const width = parseSizeOption(options.value('c') ?? String(process.terminal?.columns ?? 80))
  if (width === undefined) {
    return yield* reportInvalidNumber(process, options.value('c') as string, 'columns argument')
  }
  const lines: Bytes[] = []
  const allOpened = yield* eachLine(process, options.operands, function* collect(line) {
    if (line.trim() !== '' || options.has('L')) lines.push(line)
    yield* memory.charge(line.length)
  })
  if (!options.has('t')) yield* printColumns(process, lines, { width, byRows: options.has('x') })
  else {
    const separator = options.value('s')
    const fieldsMax = Number(options.value('l') ?? 0) || Number.POSITIVE_INFINITY
    const rows = lines.map((line) => fieldsOf(line, separator, fieldsMax))
    const names = options.value('N')?.split(',')
    if (names && !options.has('d')) rows.unshift(names)
    const rightAligned = new Set(
      (options.value('R') ?? '').split(',').map((item) => {
        return /^\d+$/.test(item) ? Number(item) - 1 : (names?.indexOf(item) ?? -1)
      }),
    )
    yield* printTable(process, rows, { outputSeparator: options.value('o') ?? '  ', rightAligned })
  }
  return allOpened ? 0 : 1
})

function fieldsOf(line: Bytes, separator: string | undefined, fieldsMax: number): Bytes[] {
  const fields: Bytes[] = []
  let rest = separator === undefined ? line.trim() : line
  while (fields.length < fieldsMax - 1) {
    let end = 0
    while (end < rest.length && !(separator ?? ' \t').includes(rest.charAt(end))) end++
    if (end === rest.length) break
    fields.push(rest.slice(0, end))
    rest = separator === undefined ? rest.slice(end).replace(/^[ \t]+/, '') : rest.slice(end + 1)
  }
  return [...fields, rest]
}

const widthOf = (text: Bytes) => [...textOf(text)].length

function* printTable(
  process: Process,
  rows: readonly (readonly Bytes[])[],
  { outputSeparator, rightAligned }: { outputSeparator: string; rightAligned: ReadonlySet<number> },
): Task<void> {
  const widths: number[] = []
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, widthOf(cell))
  }
  for (const row of rows) {
    const cells = widths.map((width, i) => {
      const cell = row[i] ?? ''
      const gap = ' '.repeat(width - widthOf(cell))
      if (rightAligned.has(i)) return gap + cell
      return i === widths.length - 1 ? cell : cell + gap
    })
    yield* process.write(`${cells.join(outputSeparator)}\n`)
  }
}

function* printColumns(
  process: Process,
  lines: readonly Bytes[],
  { width, byRows }: { width: number; byRows: boolean },
): Task<void> {
  const widest = lines.reduce((max, line) => Math.max(max, widthOf(line)), 0)
  const step = widest + tabWidth - (widest % tabWidth)
  const columns = Math.max(1, Math.floor(width / step))
  const height = Math.ceil(lines.length / columns)
  for (let row = 0; row < height; row++) {
    const indexes = byRows
      ? Array.from({ length: columns }, (_, i) => row * columns + i)
      : Array.from({ length: columns }, (_, i) => row + i * height)
    const cells = indexes.filter((i) => i < lines.length).map((i) => lines[i] as Bytes)
    const padded = cells.map((cell, i) => {
      if (i === cells.length - 1) return cell
      return cell + '\t'.repeat(Math.ceil((step - widthOf(cell)) / tabWidth))
    })
    yield* process.write(`${padded.join('')}\n`)
  }
}
