// Generates candidate fixes for a YAML mistake: small edits around the line on which the error is reported.
import { findOddSpaces, INVISIBLE, ODD_SPACE } from '#engine/std/odd-spaces'
import {
  expandTabs,
  isInside,
  isItem,
  type OutlineLine,
  outlineOf,
  TAB_WIDTHS,
} from '../parse/outline'
import { straightenQuotes } from '../parse/pasted'
import type { SyntaxFault } from './inspect'

/** `key` is undefined unless the change is to a key inside braces. */
export type LineChange = { readonly key?: string | undefined } & (
  | { readonly type: 'move' | 'tabs'; readonly columns: number }
  | { readonly type: keyof typeof LINE_EDITS | 'quotes' | 'unquote' | 'dashes' | 'spaces' }
)

/** Replaces the lines from the index `first` on. Only `separator` adds a line. */
export interface Edit {
  readonly change: LineChange
  readonly first: number
  readonly lines: readonly string[]
}

const SHIFTS = [2, -2, 1, -1, 4, -4, 3, -3]
/** How many lines before and after an error are edited, besides the first and last lines of the enclosing blocks. */
const NEIGHBORS = 2
/** A line is re-indented together with up to this many of the siblings after it, and also with all of them. */
const SIBLINGS_MAX = 4
/** A longer line is only re-indented, because the regular expressions take quadratic time on runs of spaces. */
const EDITED_LENGTH_MAX = 5000

const KEY = String.raw`^( *(?:- +)*(?:[\w./-]+|"[^"]*"|'[^']*'))`
const KEY_WITHOUT_COLON = new RegExp(`${KEY}(?: *[=;] *| +(?!:)|$)`)
const KEY_WITHOUT_SPACE = new RegExp(`${KEY}:(?=\\S)`)
const KEY_AND_COLON = new RegExp(`${KEY}: +`)
const ODD_SPACES = new RegExp(ODD_SPACE, 'g')

/** Fixes for common typing mistakes. Each returns the corrected line, or the same line if it doesn't apply. */
const LINE_EDITS = {
  colon: (line: string) => line.replace(KEY_WITHOUT_COLON, '$1: '),
  colonSpace: (line: string) => line.replace(KEY_WITHOUT_SPACE, '$1: '),
  dashSpace: (line: string) => line.replace(/^( *)-(?=\S)/, '$1- '),
  dash: (line: string) => line.replace(/^( *) {2}(?!- )(?=\S)/, '$1- '),
  noDash: (line: string) => line.replace(/^( *)- /, '$1  '),
  closingQuote: (line: string) => line.replace(/(?<=(?::|^ *-) +)(["'])(?:(?!\1).)+$/, '$&$1'),
  curlyQuotes: straightenQuotes,
  separator: (line: string) =>
    line.replace(/^(?=(apiVersion|kind):)/, '---\n').replace(/^[-–—_=]+ *$/, '---'),
}

/** Returns the edits of the lines that can have caused a fault, the nearest first. */
export function editsAround(
  lines: readonly string[],
  { type, line }: SyntaxFault,
): readonly Edit[] {
  if (type === 'value') return textEdits(lines[line]!, line)
  const outline = lines.map(outlineOf)
  const edits = suspectsOf(outline, line).flatMap((first) => [
    ...textEdits(lines[first]!, first),
    ...movesOf(lines, outline, first),
  ])
  return [...documentEdits(lines), ...edits]
}

/**
 * Returns the lines that may have caused an error. A parser stops at the first line that contradicts an earlier one, so
 * they are nearby, at either end of an open block, or (for a missing field) just after the error's block.
 */
function suspectsOf(outline: readonly (OutlineLine | undefined)[], fault: number): number[] {
  const all = [...outline.keys()].filter((index) => outline[index])
  const before = all.filter((index) => index < fault).reverse()
  const after = all.filter((index) => index >= fault)
  const ends = new Map<number, number[]>()
  let column = Number.POSITIVE_INFINITY
  for (const index of before) {
    const { indent } = outline[index]!
    if (indent > column) continue
    column = indent
    ends.set(indent, [ends.get(indent)?.[0] ?? index, index])
  }
  const own = outline[fault]?.indent ?? 0
  const near = [...after.slice(0, NEIGHBORS + 1), ...before.slice(0, NEIGHBORS)]
  const blockEnd = after.find((index) => index > fault && outline[index]!.indent <= own)
  const suspects = new Set([...near, ...(blockEnd ? [blockEnd] : []), ...[...ends.values()].flat()])
  return [...suspects].sort((a, b) => Math.abs(a - fault) - Math.abs(b - fault))
}

/** Returns edits that replace tabs, typographic dashes or special spaces on every line of the document at once. */
function documentEdits(lines: readonly string[]): readonly Edit[] {
  const text = lines.join('\n')
  const plainSpace = (odd: string) => (INVISIBLE.test(odd) ? '' : ' ')
  const oddLines = new Set(findOddSpaces(text).map(({ line }) => line - 1))
  const spaced = lines.map((line, index) =>
    oddLines.has(index) ? line.replace(ODD_SPACES, plainSpace) : line,
  )
  const variants: readonly (readonly [LineChange, string])[] = [
    ...TAB_WIDTHS.map((columns) => [{ type: 'tabs', columns }, expandTabs(text, columns)] as const),
    [{ type: 'dashes' }, text.replace(/^( *)[‐-―−•](?= )/gm, '$1-')],
    [{ type: 'spaces' }, spaced.join('\n')],
  ]
  return variants.flatMap(([change, variant]) => {
    const edited = variant.split('\n')
    const isChanged = (line: string, index: number) => line !== lines[index]
    const [first, last] = [edited.findIndex(isChanged), edited.findLastIndex(isChanged)]
    return first < 0 ? [] : { change, first, lines: edited.slice(first, last + 1) }
  })
}

/** A number or a Boolean that is a whole value, also inside brackets, with any quotes around it. */
const LITERAL =
  /(?<=^ *- +|: +|[[,] *)(["']?)([\d.]+|true|false|yes|no|on|off)\1(?= *([,\]}]|$)| +#)/gi

/** Matches a key inside braces that lacks the space after its colon (`{a:b}`), or lacks the colon (`{a b}`). */
const FLOW_KEY = /(?<=[{,] *)([\w./-]+)(:| )(?=[^\s:,}])/g

function textEdits(line: string, first: number): readonly Edit[] {
  if (line.length > EDITED_LENGTH_MAX) return []
  const edit = (
    type: Exclude<LineChange['type'], 'move' | 'tabs'>,
    text: string,
    key?: string,
  ): Edit[] =>
    text === line ? [] : [{ change: { type, key }, first, lines: [text.replace(/: $/, ':')] }]
  const literals = [...line.matchAll(LITERAL)].flatMap(({ 0: whole, 1: quote, 2: bare, index }) => {
    const [before, after] = [line.slice(0, index), line.slice(index + whole.length)]
    return edit(quote ? 'unquote' : 'quotes', before + (quote ? bare : `"${bare}"`) + after)
  })
  const flowKeys = [...line.matchAll(FLOW_KEY)].flatMap(({ 0: whole, 1: key, 2: gap, index }) =>
    edit(
      gap === ':' ? 'colonSpace' : 'colon',
      `${line.slice(0, index)}${key}: ${line.slice(index + whole.length)}`,
      key,
    ),
  )
  return [
    ...Object.entries(LINE_EDITS).flatMap(([type, change]) =>
      edit(type as keyof typeof LINE_EDITS, change(line)),
    ),
    ...literals,
    ...flowKeys,
    ...[KEY_AND_COLON, /^ *- +/].flatMap((start) => edit('quotes', quote(line, start))),
  ]
}

/** Quotes what follows `start`, if YAML has another meaning for it. An unclosed bracket stays. */
function quote(line: string, start: RegExp): string {
  const [head] = start.exec(line) ?? []
  const [value = '', comment = ''] = line.slice(head?.length).split(/(?= #)(.*)/)
  const text = value.trim()
  const needsQuotes = /^[*@`%!]|^\[.*\]|^\{.*\}|^[^"'[{].*:( |$)/.test(text)
  if (!head || !needsQuotes || /\{\{|^[“„‘‚]/.test(text)) return line
  const quoted = /["\\]/.test(text) ? `'${text.replaceAll("'", "''")}'` : `"${text}"`
  return head + quoted + comment
}

/** Returns edits that re-indent a line (alone, with its block, or with later siblings), or add or remove its dash. */
function movesOf(
  lines: readonly string[],
  outline: readonly (OutlineLine | undefined)[],
  first: number,
): readonly Edit[] {
  const own = outline[first]!
  const endBefore = (next: number) =>
    outline.findLastIndex((line, index) => line && (next < 0 || index < next)) + 1
  const nextAfter = (start: number, isNext: (line: OutlineLine) => boolean) =>
    outline.findIndex((line, index) => index > start && line && isNext(line))
  const siblingsEnd = endBefore(nextAfter(first, (line) => line.indent < own.indent))
  const blockEnd = endBefore(
    nextAfter(first, (line) => line.indent <= own.indent && !isInside(line, own)),
  )
  const siblings = [...outline.keys()].filter(
    (index) => first < index && index < siblingsEnd && outline[index]?.indent === own.indent,
  )
  const someEnds = siblings.slice(0, SIBLINGS_MAX).map(endBefore)
  const ends = new Set([first + 1, blockEnd, ...someEnds, siblingsEnd])
  const shift = (end: number, columns: number) =>
    lines.slice(first, end).map((line) => shiftLine(line, columns))
  const moves = [...ends].flatMap((end) =>
    SHIFTS.filter((columns) => own.indent + columns >= 0).map(
      (columns): Edit => ({ change: { type: 'move', columns }, first, lines: shift(end, columns) }),
    ),
  )
  // Adding or removing a `- ` also shifts the line's later siblings by two columns, so that they stay aligned.
  const [head = '', ...rest] = shift(siblingsEnd, isItem(own) ? -2 : 2)
  const dash: Edit = isItem(own)
    ? { change: { type: 'noDash' }, first, lines: [lines[first]!.replace('- ', ''), ...rest] }
    : { change: { type: 'dash' }, first, lines: [LINE_EDITS.dash(head), ...rest] }
  return [...moves, dash]
}

function shiftLine(line: string, columns: number): string {
  if (line.trim() === '') return line
  const indent = line.search(/[^ ]/)
  return ' '.repeat(Math.max(0, indent + columns)) + line.slice(indent)
}
