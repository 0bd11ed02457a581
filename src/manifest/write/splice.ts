// Positions in a text whose every line, also the last, ends with a line break.
import { isCollection, isNode, isPair, isScalar } from 'yaml'

/** Replaces the text from `start` to `end`. Its own lines end with `\n`. */
export interface Splice {
  readonly start: number
  readonly end: number
  readonly text: string
}

export function lineStart(text: string, offset: number): number {
  return offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1
}

/** Returns the start of the line after the one with `offset`. */
export function nextLine(text: string, offset: number): number {
  return text.indexOf('\n', offset) + 1 || text.length
}

/** Returns the text from `offset` up to the line break. */
export function restOfLine(text: string, offset: number): string {
  return text.slice(offset, nextLine(text, offset)).replace(/\r?\n$/, '')
}

/** Returns the text from the start of the line up to `offset`. */
export function textBefore(text: string, offset: number): string {
  return text.slice(lineStart(text, offset), offset)
}

export function isFirstInLine(text: string, offset: number): boolean {
  return textBefore(text, offset).trim() === ''
}

/** Returns the start of the run of lines that match `pattern` and end above the line with `offset`. */
export function startOfRun(text: string, offset: number, pattern: RegExp): number {
  let start = lineStart(text, offset)
  while (start > 0 && pattern.test(restOfLine(text, lineStart(text, start - 1)))) {
    start = lineStart(text, start - 1)
  }
  return start
}

export const COMMENT_OR_BLANK = /^\s*(#|$)/

/** Returns the start of a node, or of a pair's key. */
export function startOf(node: unknown): number {
  if (isPair(node)) return startOf(node.key)
  return (isNode(node) && node.range?.[0]) || 0
}

/** Returns the end of a node's last value, before any comment or line break that follows. */
export function endOf(text: string, node: unknown): number {
  if (isPair(node)) return endOf(text, node.value ?? node.key)
  if (isCollection(node) && !node.flow) return endOf(text, node.items.at(-1))
  const [start = 0, end = 0] = (isNode(node) && node.range) || []
  return start + text.slice(start, end).replace(/\r?\n$/, '').length
}

export function isBlockScalar(node: unknown): boolean {
  return isScalar(node) && (node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED')
}
