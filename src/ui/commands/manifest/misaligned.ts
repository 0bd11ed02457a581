/**
 * A YAML key or list dash that is not aligned with its siblings. `start` and `end` are offsets in
 * the text.
 */
export interface Misaligned {
  readonly message: string
  readonly start: number
  readonly end: number
}

interface Column {
  readonly column: number
  readonly key: string
  /**
   * Whether the line has no value after its colon, so that the next line may be indented further.
   */
  readonly opens: boolean
}

const LINE = /^( *)((?:- +)*)(?:(-)$|("[^"]*"|'[^']*'|[^\s#'"[\]{}][^\s:]*)\s*:(?=\s|$)(.*))/

/**
 * Checks the line at offset `from` for indentation that matches no enclosing block. The parser
 * reports an over-indented line on the line before it, so the next line is checked too.
 */
export function misalignedLine(text: string, from: number): Misaligned | undefined {
  const open: Column[] = []
  let start = 0
  let blockScalarIndent = Number.POSITIVE_INFINITY
  let checkedLines = 0
  for (const line of text.split('\n')) {
    const lineStart = start
    start += line.length + 1
    if (/^(---|\.\.\.)(\s|$)/.test(line)) open.length = 0
    if (line.search(/\S/) > blockScalarIndent) continue
    blockScalarIndent = Number.POSITIVE_INFINITY
    const found = LINE.exec(line)
    if (!found) continue
    const [, indent = '', dashes = '', dash, key = '', value = ''] = found
    const columns = columnsOf(indent.length, dashes + (dash ?? ''), key, value)
    const message = lineStart >= from ? alignmentError(columns[0]!, open) : undefined
    if (message) return { message, start: lineStart + indent.length, end: lineStart + line.length }
    for (const column of columns) {
      while (
        open.length > 0 &&
        open.at(-1)!.column >= column.column &&
        !isListUnderKey(open.at(-1)!, column)
      ) {
        open.pop()
      }
      open.push(column)
    }
    if (/^\s*[|>][-+\d]*\s*(#.*)?$/.test(value)) blockScalarIndent = indent.length
    if (lineStart >= from) checkedLines += 1
    if (checkedLines === 2) return undefined
  }
  return undefined
}

const DASH = '-'

/**
 * The columns at which a line opens blocks. `- - name: web` has one for each dash and one for the
 * key.
 */
function columnsOf(indent: number, dashes: string, key: string, value: string): readonly Column[] {
  const marks = [...dashes.matchAll(/-/g)].map(({ index }) => ({
    column: indent + index,
    key: DASH,
    opens: true,
  }))
  if (key === '') return marks
  const opens = /^\s*([&!]\S+(\s+|$))*(#.*)?$/.test(value)
  return [...marks, { column: indent + dashes.length, key, opens }]
}

/** Whether a dash is in the same column as its parent key, which YAML allows. */
function isListUnderKey(above: Column, item: Column): boolean {
  return above.column === item.column && above.key !== DASH && above.opens && item.key === DASH
}

function alignmentError(line: Column, open: readonly Column[]): string | undefined {
  const isDash = line.key === DASH
  const enclosing = open.filter(({ column }) => column <= line.column)
  const last = enclosing.at(-1)
  if (!last) return undefined
  const isSibling = enclosing.some(
    (column) => column.column === line.column && (column.key === DASH) === isDash,
  )
  const isInside = last === open.at(-1) && last.opens && last.column < line.column
  if (isSibling || isInside || isListUnderKey(last, line)) return undefined
  const [nearest] = open
    .filter(({ key }) => (key === DASH) === isDash)
    .reverse()
    .sort((a, b) => Math.abs(a.column - line.column) - Math.abs(b.column - line.column))
  if (!nearest) return undefined
  return isDash
    ? 'Line up this - with the one above.'
    : `Line up ${line.key} with ${nearest.key} above.`
}
