// Reads the indentation of YAML without parsing it. The result is a guess, used only to rank possible repairs.

/** A line that isn't blank or a comment. */
export interface OutlineLine {
  readonly indent: number
  /** The column after the line's dashes. Without a dash, it is `indent`. */
  readonly keyColumn: number
  /** What this line starts: a nested map or list (`block`), a `|` or `>` string (`text`), or nothing. */
  readonly opens: 'block' | 'text' | undefined
}

const START = /^( *)((?:-(?: +|$))*)/
const OPENS_BLOCK = /:( +[&!]\S+)*( +#.*| *)$/
const OPENS_TEXT = /(^|: +)[|>][-+\d]*( +#.*| *)$/

/** Undefined for a blank line and a comment. */
export function outlineOf(line: string): OutlineLine | undefined {
  const [start = '', spaces = '', dashes] = START.exec(line) ?? []
  const rest = line.slice(start.length)
  if (!dashes && /^\s*(#|$)/.test(rest)) return undefined
  const isBlock = rest === '' || OPENS_BLOCK.test(rest)
  return {
    indent: spaces.length,
    keyColumn: start.length,
    opens: OPENS_TEXT.test(rest) ? 'text' : isBlock ? 'block' : undefined,
  }
}

export const isItem = ({ indent, keyColumn }: OutlineLine): boolean => keyColumn > indent

/** Whether a line is in the block of an earlier line. A list may be level with its key. */
export const isInside = (line: OutlineLine, parent: OutlineLine): boolean =>
  line.indent > parent.keyColumn ||
  (line.indent === parent.keyColumn && isItem(line) && parent.opens === 'block')

/** The penalty for each sign of wrong indentation. A key without a value costs less, because it is valid YAML. */
export const DISORDER = { emptyKey: 1, misalignedLine: 3 }

/** Sums up the signs of wrong indentation. It is 0 for most valid texts. */
export function disorderOf(lines: readonly (OutlineLine | undefined)[]): number {
  const columns = [0]
  let previous: OutlineLine | undefined
  let disorder = 0
  for (const line of lines) {
    if (!line || (previous?.opens === 'text' && line.indent > previous.indent)) continue
    while (columns.at(-1)! > line.indent) columns.pop()
    const mayNest = previous?.opens === 'block'
    if (!mayNest || !isInside(line, previous!)) {
      if (mayNest) disorder += DISORDER.emptyKey
      if (columns.at(-1) !== line.indent) disorder += DISORDER.misalignedLine
    }
    columns.push(line.indent, line.keyColumn)
    previous = line
  }
  return disorder
}

export const TAB_WIDTHS = [2, 4, 8]

/** Replaces the tabs in each line's indentation with the spaces up to the next tab stop. */
export function expandTabs(text: string, width: number): string {
  const advance = (column: number, character: string) =>
    character === '\t' ? column + width - (column % width) : column + 1
  return text.replace(/^ *\t[ \t]*/gm, (indent) => ' '.repeat([...indent].reduce(advance, 0)))
}
